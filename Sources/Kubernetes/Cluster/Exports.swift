// `World` exposes its components, so importers of Cluster need these targets too.
@_exported import APIServing
@_exported import Addons
@_exported import ClusterAPI
@_exported import Containers
@_exported import Controllers
@_exported import DockerEngine
@_exported import ImageCatalog
@_exported import Node
@_exported import Scheduling
