/// Guesses whether an image that is not in the catalog may be real or is clearly a mistake. Only a
/// plausible image gets a "not simulated" note when its pull fails.
enum ImagePlausibility {
  /// True if a repository that is not in the catalog may be real.
  static func isPlausible(repository: String) -> Bool {
    let upstream: String = RegistryMirror.upstreams(of: repository).first ?? repository
    let parts: [Substring] = upstream.split(separator: "/")
    guard let registry = parts.first, let name = parts.last, !isReserved(registry),
      !isMadeUp(upstream)
    else { return false }
    if upstream.hasPrefix("docker.io/library/") { return officialImages.contains(name) }
    return !ImageRegistry.repositories.contains { isTypo(upstream, of: $0) }
  }

  /// True if an unknown tag of a catalog repository may be real.
  static func isPlausible(tag: String, of recipe: ImageRecipe) -> Bool {
    if tag == "latest" || isTypo(tag, of: "latest") || isMadeUp(tag) { return false }
    let isOfficial: Bool = recipe.repository.hasPrefix("docker.io/library/")
    var words: ArraySlice<Substring> = tag.split(separator: "-", omittingEmptySubsequences: false)[
      ...]
    if let version = words.first.flatMap({ ImageTags.Version($0.utf8) }) {
      // Ubuntu releases only in April and October.
      let isDate: Bool = [".04", ".10"].contains { words.first?.hasSuffix($0) == true }
      if recipe.tags.dates != nil, !isDate { return false }
      let series = recipe.tags.series.filter { !isOfficial || $0.hasVPrefix == version.hasVPrefix }
      let isUnversioned: Bool = recipe.tags.series.isEmpty && !isOfficial
      guard isUnversioned || isNear(version, series) else { return false }
      words.removeFirst()
    }
    return !isOfficial
      || words.allSatisfy { word in
        variantWords.contains(word.prefix { $0.isLetter })
          || word.first?.isNumber == true && word.startIndex != tag.startIndex
      }
  }

  /// True if a version is older than the known releases, or at most 2 major or 12 minor or patch
  /// releases ahead. Components for which no release is known must be below 60.
  private static func isNear(_ version: ImageTags.Version, _ series: [ImageTags.Version]) -> Bool {
    var known: [[Int]] = series.map(\.parts)
    for (index, number) in version.parts.enumerated() {
      guard let newest = known.compactMap({ $0.dropFirst(index).first }).max() else {
        return index > 0 && version.parts.dropFirst(index).allSatisfy { $0 < 60 }
      }
      if number > newest + (index == 0 ? 2 : 12) { return false }
      known = known.filter { $0.dropFirst(index).first == number }
    }
    return true
  }

  /// True for hosts that no public registry has (RFC 2606).
  private static func isReserved(_ registry: Substring) -> Bool {
    let labels: [Substring] = registry.prefix { $0 != ":" }.split(separator: ".")
    return labels.contains("example") || labels.first == "127"
      || ["localhost", "invalid", "test"].contains(labels.last ?? "")
  }

  private static func isMadeUp(_ text: String) -> Bool {
    let letters: String = text.lowercased().filter(\.isLetter)
    return madeUpWords.contains { letters.contains($0) }
  }

  /// True when one inserted, deleted, replaced or transposed letter separates two names.
  private static func isTypo(_ text: String, of name: String) -> Bool {
    var left = Array(text.utf8)[...]
    var right = Array(name.utf8)[...]
    while let first = left.first, first == right.first {
      left = left.dropFirst()
      right = right.dropFirst()
    }
    while let last = left.last, last == right.last {
      left = left.dropLast()
      right = right.dropLast()
    }
    // Names that differ in a digit are often different real images.
    if (left + right).contains(where: { (48...57).contains($0) }) { return false }
    return max(left.count, right.count) == 1
      || left.count == 2 && left.elementsEqual(right.reversed())
  }

  private static let madeUpWords: [String] = [
    "notexist", "nonexist", "noexist", "doesntexist", "nosuch", "notfound", "notreal", "notatag",
    "invalid", "bogus", "wrong", "badtag",
  ]

  /// The words in the tags of Docker Official Images, without their release numbers.
  private static let variantWords: Set<Substring> = Set(
    """
    al alpha alpine amazoncorretto apache argon beta bionic bookworm boron builder bullseye buster \
    carbon centos cli core corretto current debian devel dind dubnium eclipse edge enterprise \
    erbium fermium focal forky fpm gallium git glibc graalvm headless hydrogen ibm ibmjava iron \
    jammy jdk jessie jod jre krypton linux lts lunar mainline management mantic minimal musl \
    nanoserver noble onbuild openjdk oracle oraclelinux oracular otel perl php plucky questing rc \
    rolling rootless sapmachine scratch semeru sid slim stable standalone stretch temurin testing \
    threaded trixie trusty ubi ubuntu uclibc unstable wheezy windowsservercore xenial zts
    """.split(separator: " "))

  /// The Docker Official Images that are not in the catalog. No other name is valid without a
  /// namespace.
  private static let officialImages: Set<Substring> = Set(
    """
    aerospike almalinux alt amazoncorretto api-firewall arangodb archlinux backdrop bonita \
    buildpack-deps celery chronograf cirros clearlinux clefos clickhouse clojure composer consul \
    convertigo couchbase couchdb crate crux dart django drupal eclipse-mosquitto eggdrop elixir \
    emqx erlang euleros express-gateway flink friendica fsharp gazebo geonetwork glassfish gradle \
    groovy haskell haxe hello-seattle hipache hitch hola-mundo hylang ibm-semeru-runtimes ibmjava \
    iojs irssi java jenkins jetty jobber joomla jruby julia kaazing-gateway kapacitor kibana known \
    kong krakend lightstreamer liquibase logstash mageia matomo mediawiki mongo-express monica mono \
    nats-streaming neo4j neurodebian nextcloud notary nuxeo odoo open-liberty opensuse oraclelinux \
    orientdb owncloud percona photon php-zendserver phpmyadmin piwik plone postfixadmin pypy \
    r-base rails rakudo-star rapidoid redmine rethinkdb rocket.chat ros sapmachine satosa sentry \
    silverpeas sl solr sonarqube sourcemage spark spiped storm swarm swift swipl teamspeak \
    telegraf thrift tomee ubuntu-debootstrap ubuntu-upstart unit varnish vault websphere-liberty \
    xwiki yourls znc
    """.split(separator: " "))
}
