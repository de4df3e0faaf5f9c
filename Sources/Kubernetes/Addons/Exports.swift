@_exported import Node
