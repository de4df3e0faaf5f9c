@_exported import ClusterAPI
@_exported import ImageCatalog
