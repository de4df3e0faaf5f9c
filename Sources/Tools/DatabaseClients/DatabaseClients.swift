import Cluster

/// The command-line clients for PostgreSQL, Redis and MySQL.
package let databaseClients: [any Command] =
  [PostgresClient(), PostgresReadiness(), RedisClient()] + MySQLClient.all
