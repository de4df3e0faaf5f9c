@_exported import APIServing
@_exported import Containers
