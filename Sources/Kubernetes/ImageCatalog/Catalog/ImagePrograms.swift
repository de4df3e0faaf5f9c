import Tree

/// The programs that real images have and the simulation does not run.
enum ImagePrograms {
  /// True when the real image of a repository has such a program.
  static func contains(_ program: String, in repository: String) -> Bool {
    byRepository[repository]?.contains(program[...]) ?? false
  }

  /// The toolchain of the images that are built on `buildpack-deps`.
  static let forBuilding: Set<String> = ["autoconf", "cc", "g++", "gcc", "make", "pkg-config"]

  /// Every program, in byte order.
  static let names: [String] = Array(Set(byRepository.values.joined().map(String.init)))
    .sortedByBytes()

  private static let byRepository: [String: Set<Substring>] = Dictionary(
    rows.flatMap { row in
      row.repositories.split(separator: " ").map { name in
        (
          "docker.io/" + (name.contains("/") ? "" : "library/") + name,
          Set(row.programs.split(separator: " "))
        )
      }
    }, uniquingKeysWith: { $0.union($1) })

  private static let rows: [(repositories: String, programs: String)] = [
    ("golang", "go gofmt"),
    ("gcc", "gcc g++ cc c++ cpp gfortran ld as ar make autoconf pkg-config"),
    ("rust", "cargo rustc rustup rustdoc"),
    ("ruby", "ruby gem bundle bundler rake erb"),
    ("perl", "cpan cpanm cpm prove"),
    ("node", "npx corepack"),
    ("python", "pydoc pydoc3 idle3 python3-config"),
    (
      "openjdk eclipse-temurin maven tomcat jenkins/jenkins",
      "java javac jar jlink jdeps jps keytool"
    ),
    ("cassandra zookeeper", "java"),
    ("maven", "mvn"),
    ("tomcat", "startup.sh shutdown.sh version.sh"),
    ("jenkins/jenkins", "jenkins-plugin-cli"),
    (
      "php wordpress adminer",
      "php php-fpm pear pecl phpize docker-php-ext-install docker-php-ext-enable docker-php-ext-configure docker-php-source"
    ),
    ("php wordpress", "a2enmod a2dismod a2ensite a2dissite a2enconf"),
    ("httpd", "ab htpasswd htdigest apxs rotatelogs"),
    ("nginx nginxinc/nginx-unprivileged", "envsubst nginx-debug njs"),
    ("postgres mysql mariadb mongo redis", "gosu"),
    ("mongo", "mongosh mongo mongos mongodump mongorestore mongoexport mongoimport mongostat"),
    (
      "postgres bitnami/postgresql",
      "createdb createuser dropdb dropuser initdb pg_basebackup pg_config pg_ctl pg_dump pg_dumpall pg_restore pgbench vacuumdb"
    ),
    ("mysql bitnami/mysql", "mysqldump mysqlsh mysqlpump"),
    ("mariadb", "mariadb-dump mariadb-backup mariadb-upgrade mysqldump healthcheck.sh"),
    ("redis bitnami/redis", "redis-benchmark redis-sentinel redis-check-aof redis-check-rdb"),
    ("valkey/valkey", "valkey-cli valkey-benchmark"),
    ("rabbitmq", "rabbitmqctl rabbitmq-diagnostics rabbitmq-plugins rabbitmqadmin"),
    ("cassandra", "cqlsh nodetool"),
    ("zookeeper", "zkCli.sh"),
    ("elasticsearch", "elasticsearch elasticsearch-plugin"),
    ("influxdb", "influx"),
    ("fluentd fluent/fluentd", "fluent-gem gem ruby"),
    ("grafana/grafana", "grafana-cli"),
    ("prom/prometheus", "promtool"),
    ("caddy", "xcaddy"),
    ("docker", "docker dockerd dockerd-entrypoint.sh"),
    (
      "nicolaka/netshoot",
      "ab drill ethtool fortio grpcurl httpie iperf iperf3 mtr nmap nping socat tshark"
    ),
  ]
}
