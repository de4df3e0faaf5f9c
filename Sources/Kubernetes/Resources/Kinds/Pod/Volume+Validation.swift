import Tree

extension PodSpec {
  /// Validates the volumes (`ValidateVolumes`). Returns nil if all are valid, and otherwise the
  /// valid ones, which are the only ones that containers may mount.
  func validateVolumes(at path: String, _ errors: inout FieldErrors) -> [Volume]? {
    var valid: [Volume] = []
    for (index, volume) in volumes.enumerated() {
      let fieldPath = "\(path)[\(index)]"
      let count = errors.entries.count
      volume.validate(at: fieldPath, &errors)
      if valid.contains(where: { $0.name == volume.name }) {
        errors.duplicate(fieldPath + ".name", quoted(volume.name))
      }
      if errors.entries.count == count { valid.append(volume) }
    }
    return valid.count == volumes.count ? nil : valid
  }
}

extension Volume {
  private static let hostPathTypes: [String] = [
    "", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate",
    "Socket",
  ]
  private static let downwardFields: [String] = [
    "metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace",
    "metadata.uid",
  ]

  fileprivate func validate(at fieldPath: String, _ errors: inout FieldErrors) {
    let sources = (tree.object?.names ?? []).filter { $0 != "name" }
    let ordered =
      sources.filter { $0 == "emptyDir" || $0 == "hostPath" }
      + sources.filter { $0 != "emptyDir" && $0 != "hostPath" }
    for extra in ordered.dropFirst() {
      errors.forbidden(fieldPath + "." + extra, "may not specify more than 1 volume type")
    }
    if let first = ordered.first, let source = tree[first] {
      Self.validate(source, first, at: fieldPath + "." + first, &errors)
    }
    if name.isEmpty { return errors.required(fieldPath + ".name") }
    errors.check(name, fieldPath + ".name", with: NameRules.dns1123Label)
  }

  static func validate(
    _ source: Value, _ kind: String, at fieldPath: String, _ errors: inout FieldErrors
  ) {
    func require(_ fields: String...) {
      for field in fields where (source[field]?.string ?? "").isEmpty {
        errors.required(fieldPath + "." + field)
      }
    }
    switch kind {
    case "persistentVolumeClaim": require("claimName")
    case "configMap", "secret":
      require(kind == "secret" ? "secretName" : "name")
      errors.checkMode(source["defaultMode"], fieldPath + ".defaultMode")
      for (index, item) in (source["items"]?.array ?? []).enumerated() {
        let itemPath = "\(fieldPath).items[\(index)]"
        if (item["key"]?.string ?? "").isEmpty { errors.required(itemPath + ".key") }
        validate(file: item, at: itemPath, &errors)
      }
    case "hostPath":
      guard let path = source["path"]?.string, !path.isEmpty else { return require("path") }
      if path.split(separator: "/").contains("..") {
        errors.invalid(fieldPath + ".path", string: path, "must not contain '..'")
      }
      if let type = source["type"]?.string, !hostPathTypes.contains(type) {
        errors.unsupported(fieldPath + ".type", type, hostPathTypes)
      }
    case "nfs":
      require("server", "path")
      let path = source["path"]?.string ?? ""
      if !path.hasPrefix("/") {
        errors.invalid(fieldPath + ".path", string: path, "must be an absolute path")
      }
    case "csi": require("driver")
    case "ephemeral":
      guard let template = source["volumeClaimTemplate"] else {
        return errors.required(fieldPath + ".volumeClaimTemplate")
      }
      let claim = try? PersistentVolumeClaimSpec(tree: template["spec"] ?? .emptyObject)
      claim?.validate(at: fieldPath + ".volumeClaimTemplate.spec", &errors)
    case "projected":
      errors.checkMode(source["defaultMode"], fieldPath + ".defaultMode")
      for (index, item) in (source["sources"]?.array ?? []).enumerated() {
        let itemPath = "\(fieldPath).sources[\(index)]"
        let token = item["serviceAccountToken"]
        if let seconds = token?["expirationSeconds"]?.int, seconds < 600 {
          errors.invalid(
            itemPath + ".serviceAccountToken.expirationSeconds", seconds,
            "may not specify a duration less than 10 minutes")
        }
        if let token, token["path"]?.string ?? "" == "" { errors.required(fieldPath + ".path") }
        if item.object?.count ?? 0 > 1 {
          errors.forbidden(itemPath, "may not specify more than 1 volume type per source")
        }
      }
    case "downwardAPI":
      errors.checkMode(source["defaultMode"], fieldPath + ".defaultMode")
      for item in source["items"]?.array ?? [] {
        validate(file: item, at: fieldPath, &errors)
        if let field = item["fieldRef"]?["fieldPath"]?.string {
          Container.validateField(
            field, allowed: downwardFields, at: fieldPath + ".fieldRef", &errors)
        } else if let resource = item["resourceFieldRef"] {
          if (resource["containerName"]?.string ?? "").isEmpty {
            errors.required(fieldPath + ".resourceFieldRef.containerName")
          }
          Container.validateResource(resource, at: fieldPath + ".resourceFieldRef", &errors)
        } else {
          errors.required(fieldPath, "one of fieldRef and resourceFieldRef is required")
        }
      }
    default: break
    }
  }

  static func validate(file: Value, at fieldPath: String, _ errors: inout FieldErrors) {
    let path = file["path"]?.string ?? ""
    if path.isEmpty { errors.required(fieldPath + ".path") }
    errors.checkDescending(path, fieldPath + ".path")
    errors.checkMode(file["mode"], fieldPath + ".mode")
  }
}

extension FieldErrors {
  fileprivate mutating func checkMode(_ mode: Value?, _ field: String) {
    guard let mode = mode?.int, !(0...0o777).contains(mode) else { return }
    invalid(field, mode, "must be a number between 0 and 0777 (octal), both inclusive")
  }

  /// Checks that a path is relative and has no `..`, so that it stays inside its volume.
  mutating func checkDescending(_ path: String, _ field: String) {
    if path.hasPrefix("/") { invalid(field, string: path, "must be a relative path") }
    if path.split(separator: "/").contains("..") {
      invalid(field, string: path, "must not contain '..'")
    }
  }
}
