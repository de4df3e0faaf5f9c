// A world exposes its control plane, so whoever imports Cluster needs these types too.
@_exported import APIServing
@_exported import ClusterAPI
@_exported import Controllers
@_exported import Scheduling
