/// The reason that a database rejected a client's request.
package enum DatabaseRefusal: Hashable, Sendable {
  case login(user: String, password: String)
  case database(String)
  case table(String)
  /// A read found the server empty, which is a failure only if data was lost.
  case noData
  /// Redis accepts only local clients.
  case protectedMode
}

/// A database server's current accounts, databases and tables, to compare with a refusal.
package struct DatabaseCatalog: Sendable {
  package enum Product: String, Sendable {
    case postgres = "PostgreSQL"
    case mysql = "MySQL"
    case redis = "Redis"
  }

  package let product: Product
  /// The data directory.
  package let folder: String
  package let accounts: [(user: String, password: String)]
  package var databases: [String] = []
  package var tables: [String] = []
  /// PostgreSQL's tables outside the database that was last queried.
  package var otherTables: [(name: String, database: String)] = []
  /// True if it started from existing data, so that the image skipped its initialization.
  package var isRestored: Bool = false
  package var isProtected: Bool = false
}

package protocol DatabaseServer: Server {
  var catalog: DatabaseCatalog { get }
}
