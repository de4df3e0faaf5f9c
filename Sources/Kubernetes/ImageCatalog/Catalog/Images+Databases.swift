extension ImageRegistry {
  /// Images that store data or pass it on.
  static let databases: [ImageRecipe] = [
    ImageRecipe(
      "library/redis",
      ImageTags(
        "3.2.12 4.0.14 5.0.14 6.0.20 6.2.20 7.0.15 7.2.11 7.4.6 8.0.4 8.2.2", variants: "alpine"),
      megabytes: 45, small: 17, entrypoint: ["docker-entrypoint.sh"], runs: ["redis-server"],
      ports: [6379], environment: ["REDIS_VERSION": "{version}"], folder: "/data",
      folders: ["/data"],
      users: [ImageUser(name: "redis", number: 999, owns: "/data")],
      greeting: ["* Running mode=standalone, port=6379.", "* Ready to accept connections tcp"]),
    ImageRecipe(
      "valkey/valkey", ImageTags("7.2.11 8.0.6 8.1.4", variants: "alpine"), megabytes: 45,
      small: 17, entrypoint: ["docker-entrypoint.sh"], runs: ["valkey-server"], ports: [6379],
      folder: "/data"),
    ImageRecipe(
      "library/postgres",
      ImageTags(
        "9.4.26 9.5.25 9.6.24 10.23 11.22 12.22 13.22 14.19 15.14 16.10 17.6 18.0",
        variants: "alpine"),
      megabytes: 159, small: 105, entrypoint: ["docker-entrypoint.sh"], runs: ["postgres"],
      ports: [5432],
      environment: [
        "PGDATA": "/var/lib/postgresql/data", "PG_MAJOR": "{series}", "PG_VERSION": "{version}",
      ], folders: ["/var/lib/postgresql", "/var/lib/postgresql/data"],
      users: [
        ImageUser(
          name: "postgres", number: 999, alpineNumber: 70, home: "/var/lib/postgresql",
          shell: "/bin/bash",
          owns: "/var/lib/postgresql/data")
      ], tools: "bash"),
    ImageRecipe(
      "library/mysql",
      ImageTags(
        "5.5.62 5.6.51 5.7.44 8.0.43 8.1.0 8.2.0 8.3.0 8.4.6 9.0.1 9.1.0 9.2.0 9.3.0 9.4.0",
        names: [("lts", "8.4"), ("innovation", "9.4")],
        variants: "debian oracle oraclelinux8 oraclelinux9 bookworm"),
      on: .redhat, megabytes: 230, entrypoint: ["docker-entrypoint.sh"], runs: ["mysqld"],
      ports: [3306, 33060], environment: ["MYSQL_MAJOR": "{minor}", "MYSQL_VERSION": "{version}"],
      folders: ["/var/lib/mysql"],
      users: [ImageUser(name: "mysql", number: 999, home: "/var/lib/mysql")],
      greeting: ["[System] [Server] /usr/sbin/mysqld: ready for connections."]),
    ImageRecipe(
      "library/mariadb",
      ImageTags(
        "10.3.39 10.4.34 10.5.29 10.6.23 10.7.8 10.8.8 10.9.8 10.10.7 10.11.14 11.0.6 11.1.6 11.2.6 11.3.2 11.4.8 11.8.3 12.0.2",
        names: [("lts", "11.8")], variants: "focal jammy noble ubi9"), on: .ubuntu, megabytes: 120,
      entrypoint: ["docker-entrypoint.sh"], runs: ["mariadbd"], ports: [3306],
      environment: ["MARIADB_VERSION": "{version}"], folders: ["/var/lib/mysql"],
      users: [ImageUser(name: "mysql", number: 999, home: "/home/mysql", owns: "/var/lib/mysql")],
      greeting: ["[Note] mariadbd: ready for connections."]),
    ImageRecipe(
      "library/mongo",
      ImageTags(
        "3.4.24 3.6.23 4.0.28 4.2.24 4.4.29 5.0.31 6.0.26 7.0.25 8.0.15",
        variants: "bionic focal jammy noble"), on: .ubuntu, megabytes: 280,
      entrypoint: ["docker-entrypoint.sh"], runs: ["mongod"], ports: [27017],
      environment: ["MONGO_MAJOR": "{minor}", "MONGO_VERSION": "{version}"], tools: "procps"),
    ImageRecipe(
      "library/adminer", ImageTags("4.8.1 5.4.1", variants: "standalone"), on: .alpine,
      megabytes: 45, entrypoint: ["entrypoint.sh"], runs: ["php", "-S", "[::]:8080"], ports: [8080],
      user: 100, userName: "adminer",
      users: [ImageUser(name: "adminer", number: 100, group: ("adminer", 101))],
      pages: [
        8080: [
          "/": "<!DOCTYPE html>\n<html lang=\"en\">\n<title>Login - Adminer</title>\n</html>\n"
        ]
      ]),
    ImageRecipe(
      "library/memcached", ImageTags("1.4.39 1.5.22 1.6.39", variants: "alpine"), megabytes: 31,
      small: 4, entrypoint: ["docker-entrypoint.sh"], runs: ["memcached"], ports: [11211],
      environment: ["MEMCACHED_VERSION": "{version}"],
      user: 11211, userName: "memcache", users: [ImageUser(name: "memcache", number: 11211)]),
    ImageRecipe(
      "library/rabbitmq",
      ImageTags(
        "3.8.34 3.9.29 3.10.25 3.11.28 3.12.14 3.13.7 4.0.9 4.1.4",
        variants: "alpine management"), on: .ubuntu, megabytes: 105, small: 60,
      entrypoint: ["docker-entrypoint.sh"], runs: ["rabbitmq-server"], ports: [5672, 15672],
      environment: ["RABBITMQ_VERSION": "{version}"]),
    ImageRecipe(
      "library/cassandra", ImageTags("3.0.32 3.11.19 4.0.19 4.1.10 5.0.5"), on: .ubuntu,
      megabytes: 170, entrypoint: ["docker-entrypoint.sh"], runs: ["cassandra", "-f"],
      ports: [9042], environment: ["CASSANDRA_VERSION": "{version}"], tools: "iproute2 procps"),
    ImageRecipe(
      "library/zookeeper", ImageTags("3.6.4 3.7.2 3.8.4 3.9.4"), on: .ubuntu, megabytes: 140,
      entrypoint: ["docker-entrypoint.sh"], runs: ["zkServer.sh", "start-foreground"],
      ports: [2181], tools: "netcat-openbsd wget"),
    ImageRecipe(
      "library/elasticsearch",
      ImageTags(
        "7.17.29 8.19.5 9.1.5", hasLatest: false,
        hasEveryMinor: true), on: .redhat,
      megabytes: 620, entrypoint: ["docker-entrypoint.sh"], runs: ["eswrapper"], ports: [9200],
      user: 1000,
      users: [
        ImageUser(
          name: "elasticsearch", number: 1000, group: ("", 0), home: "/usr/share/elasticsearch")
      ]),
    ImageRecipe(
      "library/influxdb", ImageTags("1.8.10 1.11.8 2.7.12", variants: "alpine"), megabytes: 120,
      small: 60, entrypoint: ["entrypoint.sh"], runs: ["influxd"], ports: [8086],
      environment: ["INFLUXDB_VERSION": "{version}"]),
    ImageRecipe(
      "library/nats", ImageTags("2.9.25 2.10.29 2.11.10 2.12.1", variants: "alpine"),
      on: .distroless, megabytes: 7, small: 9, entrypoint: ["/nats-server"], ports: [4222, 8222]),
    ImageRecipe(
      "bitnami/postgresql", ImageTags("11 12 13 14 15 16 17"), megabytes: 100,
      entrypoint: ["/opt/bitnami/scripts/postgresql/entrypoint.sh"], runs: ["postgres"],
      ports: [5432], user: 1001, tools: "curl procps"),
    ImageRecipe(
      "bitnami/redis", ImageTags("6.2 7.0 7.2 7.4 8.0"), megabytes: 40,
      entrypoint: ["/opt/bitnami/scripts/redis/entrypoint.sh"], runs: ["redis-server"],
      ports: [6379], user: 1001, tools: "curl procps"),
    ImageRecipe(
      "bitnami/mysql", ImageTags("8.0 8.4 9.0"), megabytes: 170,
      entrypoint: ["/opt/bitnami/scripts/mysql/entrypoint.sh"], runs: ["mysqld"], ports: [3306],
      user: 1001, tools: "curl procps"),
  ]
}
