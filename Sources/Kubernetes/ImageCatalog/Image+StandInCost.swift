extension Image {
  /// The nominal idle memory and startup time of a stand-in server (see `isStandIn`).
  package var standInCost: (mebibytes: Int64, seconds: Int64) {
    switch stock.repository {
    case "docker.io/library/cassandra", "docker.io/library/elasticsearch": (500, 5)
    case "docker.io/jenkins/jenkins": (300, 5)
    case "docker.io/library/mongo": (150, 3)
    case "docker.io/library/rabbitmq": (130, 5)
    case "docker.io/library/influxdb", "docker.io/library/zookeeper": (80, 3)
    case "docker.io/library/tomcat": (80, 0)
    default: (8, 0)
    }
  }
}
