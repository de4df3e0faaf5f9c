import AppSupport
import Platform
import Tree

/// Recognizes credentials by their path and by their content.
package enum Credentials {
  package enum Kind {
    /// A credential store or a personal private key.
    case personal
    /// An environment file, or YAML that embeds a private key.
    case projectSecret
    /// A manifest of a Secret with its data.
    case manifest
    /// Another file whose name or tokens suggest secrets, such as Terraform variables.
    case suspect
    /// A private key in one of the formats and file names that TLS uses.
    case tlsKey
  }

  /// Files and folders that hold credentials wherever they are, in lowercase. Most are in a home folder.
  private static let stores: [String] = [
    ".kube", ".ssh", ".docker/config.json", ".docker/contexts", ".docker/trust", ".docker/machine",
    ".dockercfg", ".minikube", ".talos", ".aws", ".azure", ".oci", ".aliyun", ".tccli", ".hcloud",
    ".gsutil", ".boto", ".s3cfg", ".ossutilconfig", ".gnupg", ".password-store", ".pki", ".netrc",
    "_netrc", ".authinfo", ".git-credentials", ".gitconfig",
    ".pgpass", ".mylogin.cnf", ".vault-token", ".terraformrc", ".terraform.d",
    ".pulumi", ".databrickscfg", ".kaggle", ".cargo/credentials", ".cargo/credentials.toml",
    ".gem/credentials", ".composer/auth.json",
    ".subversion/auth", ".cache/huggingface/token", ".config/gcloud", ".config/gh", ".config/hub",
    ".config/glab-cli", ".config/git/credentials", ".config/doctl", ".config/helm",
    ".config/argocd", ".config/containers/auth.json", ".config/rclone", ".config/sops",
    ".config/op", ".config/google-chrome", ".config/chromium", ".config/microsoft-edge",
    ".config/BraveSoftware", ".config/vivaldi", ".config/opera", ".config/mozilla", ".mozilla",
    ".thunderbird", ".librewolf", ".var/app", "snap/firefox", "snap/chromium",
    ".local/share/keyrings", ".local/share/kwalletd", ".local/share/fish", ".local/state/kubestep",
    ".gnome2/keyrings", "Library/Keychains", "Library/Application Support", "AppData/Local",
    "AppData/Roaming", ".bash_history", ".zsh_history", ".history", ".histfile", ".zhistory",
    ".viminfo", ".lesshst", ".Xauthority",
  ]
  /// Settings files that count as credential stores in the home folder. Elsewhere, they count only
  /// if they contain a password or token.
  private static let settingsFiles: [String] = [
    ".npmrc", ".yarnrc", ".yarnrc.yml", ".pypirc", ".my.cnf", ".m2/settings.xml",
    ".gradle/gradle.properties",
  ]
  private static let versionControlNames: Set<String> = [
    ".git", ".hg", ".svn", ".bzr", ".jj", ".sl", ".pijul", ".repo", "_darcs", "CVS", ".fslckout",
    "_FOSSIL_",
  ]
  private static let tokenPrefixes: [String] = [
    "AKIA", "ghp_", "gho_", "github_pat_", "glpat-", "xoxb-", "xoxp-", "sk_live_", "dckr_pat_",
  ]
  private static let storePatterns: [String] = stores.map { "/" + $0.lowercased() + "/" }

  /// Environment variables that override the location of a store.
  private static let storeVariables: [String] = [
    "KUBECONFIG", "AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE", "AWS_WEB_IDENTITY_TOKEN_FILE",
    "AZURE_CONFIG_DIR", "CLOUDSDK_CONFIG", "GOOGLE_APPLICATION_CREDENTIALS", "GNUPGHOME", "NETRC",
    "HISTFILE", "PGPASSFILE", "NPM_CONFIG_USERCONFIG", "REGISTRY_AUTH_FILE", "GH_CONFIG_DIR",
    "PASSWORD_STORE_DIR",
  ]

  /// The possible paths of this user's credential stores. Each of `folders` is treated as a home
  /// folder.
  static func storePaths(in folders: [String]) -> [String] {
    let environment: [String: String] = CurrentProcess.environment
    var paths: [String] = [Disk.stateFolder] + settingsFiles.map { Disk.homeFolder + "/" + $0 }
    paths += storeVariables.flatMap { (environment[$0] ?? "").split(separator: ":") }.map(
      String.init)
    paths += environment["DOCKER_CONFIG"].map { [$0 + "/config.json"] } ?? []
    for (prefix, variable) in [(".config/", "XDG_CONFIG_HOME"), (".local/share/", "XDG_DATA_HOME")]
    {
      guard let base = environment[variable], base.hasPrefix("/") else { continue }
      paths += stores.filter { $0.hasPrefix(prefix) }.map {
        base + "/" + $0.dropFirst(prefix.count)
      }
    }
    return paths + folders.flatMap { folder in stores.map { folder + "/" + $0 } }
  }

  /// The prefix of a path that ends in a version control name such as `.git`; nil if there is none.
  package static func versionControlPart(of path: String) -> String? {
    let parts: [Substring] = path.split(separator: "/", omittingEmptySubsequences: false)
    return parts.firstIndex { versionControlNames.contains(String($0)) }
      .map { parts[...$0].joined(separator: "/") }
  }

  /// True for a path in a store, and for the usual names of personal keys and histories.
  static func isPersonal(path: String) -> Bool {
    let whole: String = "/" + path.lowercased() + "/"
    if storePatterns.contains(where: { whole.hasBytes($0) }) { return true }
    let name: String = lastName(of: path)
    let isKey: Bool =
      ["id_rsa", "id_dsa", "id_ecdsa", "id_ed25519"].contains(where: name.hasPrefix)
      || name.hasPrefix("ssh_host_")
    let isPrivateKey: Bool = isKey && !name.hasSuffix(".pub")
    let isHistory: Bool = name.hasPrefix(".") && name.hasSuffix("history")
    let backupPrefixes: [String] = [".netrc.", ".npmrc.", ".git-credentials.", ".bash_history."]
    let secretSuffixes: [String] = [
      ".ppk", ".kdbx", ".keyring", ".keytab", ".kubeconfig", ".tfstate", ".tfstate.backup",
    ]
    return isPrivateKey || isHistory || backupPrefixes.contains(where: name.hasPrefix)
      || secretSuffixes.contains(where: name.hasSuffix)
  }

  /// Classifies a file's secrets; nil for an ordinary file.
  ///
  /// - Parameter paths: the file's paths, before and after resolving symbolic links.
  package static func kind(of text: String, at paths: [String]) -> Kind? {
    // Dropping the zero bytes makes UTF-16 searchable.
    let isWide: Bool = text.utf8.prefix(16).contains(0) && text.utf8.count < 1 << 20
    let text: String =
      isWide ? String(decoding: text.utf8.filter { (1..<0x80).contains($0) }, as: UTF8.self) : text
    if isKubeconfig(text) || isLogin(text) { return .personal }
    let isSettings: Bool = paths.contains { path in settingsFiles.contains(where: path.hasSuffix) }
    if isSettings, hasPassword(text) { return .personal }
    let names: [String] = paths.map(lastName)
    func ends(in endings: String...) -> Bool {
      names.contains { endings.contains(where: $0.hasSuffix) }
    }
    if names.contains(where: isEnvironmentFile) { return .projectSecret }
    let isSecret: Bool = ["kind: Secret\n", "kind: Secret\r", "\"Secret\""]
      .contains(where: (text + "\n").hasBytes)
    let isTemplate: Bool = text.hasBytes("{{")
    if hasPEMKey(text) || personalKeys.dropFirst().contains(where: text.hasBytes) {
      if isSecret { return .manifest }
      if personalKeys.contains(where: text.hasBytes) { return .personal }
      if ends(in: ".yaml", ".yml", ".tpl") { return .projectSecret }
      return ends(in: ".key", ".pem", ".crt") ? .tlsKey : .personal
    }
    if ends(in: ".key", ".p12", ".pfx", ".jks", ".keystore", ".p8", "key.der") {
      let isPublic: Bool = ["PUBLIC KEY", "BEGIN CERTIFICATE", "ssh-"].contains(
        where: text.hasBytes)
      return isPublic && !text.hasBytes("PRIVATE") ? nil : .tlsKey
    }
    if ends(in: ".yaml", ".yml", ".json"), text.hasBytes("apiVersion") || isTemplate {
      let hasData: Bool = text.hasBytes("data") || text.hasBytes("stringData")
      if isSecret, hasData, !isTemplate { return .manifest }
    } else if !names.contains(where: isExample) {
      let hasSecretName: Bool = names.contains { name in
        ["secret", "credential", "password", "accesskey"].contains(where: name.hasBytes)
          && (!name.dropFirst().contains(".")
            || ends(in: ".csv", ".txt", ".json", ".yaml", ".yml", ".toml", ".ini", ".properties"))
      }
      if hasSecretName || ends(in: ".tfvars", ".tfvars.json", ".tfplan", ".ovpn") {
        return .suspect
      }
    }
    return hasToken(text) ? .suspect : nil
  }

  /// True if a line has a literal password or token, rather than a reference to a variable.
  private static func hasPassword(_ text: String) -> Bool {
    text.lowercased().split(whereSeparator: \.isNewline).map(String.init).contains { line in
      if line.hasBytes("${") { return false }
      if ["_auth", "password", "token", "secret"].contains(where: line.hasBytes) { return true }
      // A URL with user information, such as https://user:password@host.
      guard let scheme = line.firstRange(of: "://") else { return false }
      return line[scheme.upperBound...].prefix { $0 != "/" }.contains("@")
    }
  }

  private static func hasToken(_ text: String) -> Bool {
    if ["Secret access key", "\"terraform_version\""].contains(where: text.hasBytes) {
      return true
    }
    let prefixes: [String] = tokenPrefixes.filter(text.hasBytes)
    return !prefixes.isEmpty && text.utf8.count < 1 << 20
      && text.split { !($0.isLetter || $0.isNumber || "_-+/".contains($0)) }.contains { word in
        (20...100).contains(word.count) && prefixes.contains(where: word.hasPrefix)
          && !word.hasSuffix("EXAMPLE")
      }
  }

  /// Markers of personal private keys. The first is also a PEM header, which may be a mere
  /// placeholder, so it counts only if `hasPEMKey` finds a key.
  private static let personalKeys: [String] = [
    "OPENSSH PRIVATE KEY-----", "PGP PRIVATE KEY BLOCK-----", "SSH2 ENCRYPTED PRIVATE KEY",
    "PuTTY-User-Key-File-", "AGE-SECRET-KEY-1",
  ]

  /// The end of a PEM header.
  private static let pemHeader: String = "PRIVATE KEY-----"
  /// The same in Base64, at each of the three alignments.
  private static let encodedPEMHeaders: [String] = (0..<3).map {
    Base64.encoded(pemHeader.utf8.dropFirst($0).prefix(12))
  }

  /// True if the text has a PEM private key, plain or in Base64. A header followed by a comment or
  /// a placeholder, as in a chart's values, is not a key. A key has a long run of Base64 within a
  /// few lines, or a next line that is only Base64.
  private static func hasPEMKey(_ text: String) -> Bool {
    if encodedPEMHeaders.contains(where: text.hasBytes) { return true }
    guard text.hasBytes(pemHeader) else { return false }
    let lines: [String] = text.replacing("\\n", with: "\n").utf8Lines.map {
      String(decoding: $0, as: UTF8.self).trimmed
    }
    let isBase64 = { (letter: Character) in
      letter.isLetter || letter.isNumber || "+/=".contains(letter)
    }
    return lines.indices.contains { index in
      guard lines[index].hasBytes(pemHeader), lines[index].hasBytes("BEGIN") else { return false }
      let next: String = lines[index...].dropFirst().first ?? ""
      return next.count >= 4 && next.allSatisfy(isBase64)
        || lines[index...].prefix(5).contains { line in
          line.split { !isBase64($0) }.contains { $0.count >= 32 }
        }
    }
  }

  private static func lastName(of path: String) -> String {
    (path.split(separator: "/").last ?? "").lowercased()
  }

  private static func isEnvironmentFile(_ name: String) -> Bool {
    let isVariant: Bool = [".env.", ".env-", ".env_", ".env~", ".envrc"].contains(
      where: name.hasPrefix)
    return (name.hasSuffix(".env") || isVariant) && !isExample(name)
  }

  private static func isExample(_ name: String) -> Bool {
    ["example", "sample", "template", ".dist"].contains(where: name.hasBytes)
  }

  /// Only top-level keys count in YAML, because manifests such as kube-proxy's embed a kubeconfig.
  private static func isKubeconfig(_ text: String) -> Bool {
    let isJSON: Bool = text.utf8.first { $0 > 0x20 && $0 < 0x80 } == UInt8(ascii: "{")
    let lines: String = "\n" + text.drop { !$0.isASCII }
    func has(_ key: String) -> Bool {
      isJSON
        ? text.hasBytes("\"\(key)\"") || !text.hasBytes("\\n") && text.hasBytes(key + ":")
        : lines.hasBytes("\n\(key):") || lines.hasBytes("\n\"\(key)\":")
    }
    let isConfig: Bool = ["kind: Config\n", "kind: Config\r", "kind: Config,", "\"Config\""]
      .contains(where: (text + "\n").hasBytes)
    return isConfig && (has("users") || has("clusters"))
      || has("users") && (has("contexts") || has("clusters") && text.hasBytes("server"))
      || text.hasBytes("client-key-data:") && !text.hasBytes("client-key-data: {{")
  }

  /// Recognizes the contents of the files that the AWS, Docker and Google Cloud clients write at
  /// login.
  private static func isLogin(_ text: String) -> Bool {
    text.hasBytes("\naws_secret_access_key")
      || text.utf8.first == UInt8(ascii: "{")
        && (text.hasBytes("\"auths\"") && text.hasBytes("\"auth\"")
          || text.hasBytes("\"refresh_token\"") && text.hasBytes("\"client_secret\""))
  }
}
