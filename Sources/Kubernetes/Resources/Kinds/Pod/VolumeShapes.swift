import Tree

/// The shapes of volume sources and of environment variable sources.
enum SourceShapes {
  private static func structure(_ name: String, _ fields: [(String, Shape)]) -> Shape {
    .inline(name, fields.map { FieldShape($0.0, $0.1) })
  }

  static let secretReference = structure("LocalObjectReference", [("name", .string)])

  private static let field = structure(
    "ObjectFieldSelector", [("apiVersion", .string), ("fieldPath", .string)])
  private static let resource = structure(
    "ResourceFieldSelector",
    [("containerName", .string), ("resource", .string), ("divisor", .quantity)])

  private static func key(_ name: String) -> Shape {
    structure(name, [("name", .string), ("key", .string), ("optional", .bool)])
  }

  static let variable: Shape = .structure { variableSource }
  private static let variableSource = Structure(
    "EnvVarSource", .none,
    [
      FieldShape("fieldRef", field), FieldShape("resourceFieldRef", resource),
      FieldShape("configMapKeyRef", key("ConfigMapKeySelector")),
      FieldShape("secretKeyRef", key("SecretKeySelector")),
    ], newer: [(FieldShape("fileKeyRef", fileKey), 34)])
  private static let fileKey: Shape = structure(
    "FileKeySelector",
    [("volumeName", .string), ("path", .string), ("key", .string), ("optional", .bool)])

  private static let items = Shape.list(
    structure("KeyToPath", [("key", .string), ("path", .string), ("mode", .int32)]))
  private static let downwardItems = Shape.list(
    structure(
      "DownwardAPIVolumeFile",
      [("path", .string), ("fieldRef", field), ("resourceFieldRef", resource), ("mode", .int32)]))

  private static let projection = structure(
    "VolumeProjection",
    [
      (
        "secret",
        structure("SecretProjection", [("name", .string), ("items", items), ("optional", .bool)])
      ), ("downwardAPI", structure("DownwardAPIProjection", [("items", downwardItems)])),
      (
        "configMap",
        structure(
          "ConfigMapProjection", [("name", .string), ("items", items), ("optional", .bool)])
      ),
      (
        "serviceAccountToken",
        structure(
          "ServiceAccountTokenProjection",
          [("audience", .string), ("expirationSeconds", .int64), ("path", .string)])
      ),
      (
        "clusterTrustBundle",
        structure(
          "ClusterTrustBundleProjection",
          [
            ("name", .string), ("signerName", .string), ("labelSelector", LabelSelector.shape),
            ("optional", .bool), ("path", .string),
          ])
      ),
    ])

  private static let claimTemplate = structure(
    "PersistentVolumeClaimTemplate",
    [
      ("metadata", Metadata.shape),
      ("spec", .structure { PersistentVolumeClaimSpec.schema.structure }),
    ])

  // Fields that many volume sources have.
  private static let fsType = ("fsType", Shape.string)
  private static let readOnly = ("readOnly", Shape.bool)
  private static let secret = ("secretRef", secretReference)

  /// The shape of each volume source, by its field name, as `core/v1` declares it.
  static let volumes: [String: Shape] = [
    "hostPath": structure("HostPathVolumeSource", [("path", .string), ("type", .string)]),
    "emptyDir": structure("EmptyDirVolumeSource", [("medium", .string), ("sizeLimit", .quantity)]),
    "secret": structure(
      "SecretVolumeSource",
      [("secretName", .string), ("items", items), ("defaultMode", .int32), ("optional", .bool)]),
    "configMap": structure(
      "ConfigMapVolumeSource",
      [("name", .string), ("items", items), ("defaultMode", .int32), ("optional", .bool)]),
    "projected": structure(
      "ProjectedVolumeSource", [("sources", .list(projection)), ("defaultMode", .int32)]),
    "downwardAPI": structure(
      "DownwardAPIVolumeSource", [("items", downwardItems), ("defaultMode", .int32)]),
    "nfs": structure("NFSVolumeSource", [("server", .string), ("path", .string), readOnly]),
    "csi": structure(
      "CSIVolumeSource",
      [
        ("driver", .string), readOnly, fsType, ("volumeAttributes", .map(.string)),
        ("nodePublishSecretRef", secretReference),
      ]),
    "ephemeral": structure("EphemeralVolumeSource", [("volumeClaimTemplate", claimTemplate)]),
    "image": structure("ImageVolumeSource", [("reference", .string), ("pullPolicy", .string)]),
    "gitRepo": structure(
      "GitRepoVolumeSource",
      [("repository", .string), ("revision", .string), ("directory", .string)]),
    "gcePersistentDisk": structure(
      "GCEPersistentDiskVolumeSource",
      [("pdName", .string), fsType, ("partition", .int32), readOnly]),
    "awsElasticBlockStore": structure(
      "AWSElasticBlockStoreVolumeSource",
      [("volumeID", .string), fsType, ("partition", .int32), readOnly]),
    "iscsi": structure(
      "ISCSIVolumeSource",
      [
        ("targetPortal", .string), ("iqn", .string), ("lun", .int32), ("iscsiInterface", .string),
        fsType, readOnly, ("portals", .list(.string)), ("chapAuthDiscovery", .bool),
        ("chapAuthSession", .bool), secret, ("initiatorName", .string),
      ]),
    "glusterfs": structure(
      "GlusterfsVolumeSource", [("endpoints", .string), ("path", .string), readOnly]),
    "rbd": structure(
      "RBDVolumeSource",
      [
        ("monitors", .list(.string)), ("image", .string), fsType, ("pool", .string),
        ("user", .string), ("keyring", .string), secret, readOnly,
      ]),
    "flexVolume": structure(
      "FlexVolumeSource",
      [("driver", .string), fsType, secret, readOnly, ("options", .map(.string))]),
    "cinder": structure("CinderVolumeSource", [("volumeID", .string), fsType, readOnly, secret]),
    "cephfs": structure(
      "CephFSVolumeSource",
      [
        ("monitors", .list(.string)), ("path", .string), ("user", .string), ("secretFile", .string),
        secret, readOnly,
      ]),
    "flocker": structure(
      "FlockerVolumeSource", [("datasetName", .string), ("datasetUUID", .string)]),
    "fc": structure(
      "FCVolumeSource",
      [
        ("targetWWNs", .list(.string)), ("lun", .int32), fsType, readOnly,
        ("wwids", .list(.string)),
      ]),
    "azureFile": structure(
      "AzureFileVolumeSource", [("secretName", .string), ("shareName", .string), readOnly]),
    "azureDisk": structure(
      "AzureDiskVolumeSource",
      [
        ("diskName", .string), ("diskURI", .string), ("cachingMode", .string), fsType, readOnly,
        ("kind", .string),
      ]),
    "vsphereVolume": structure(
      "VsphereVirtualDiskVolumeSource",
      [
        ("volumePath", .string), fsType, ("storagePolicyName", .string),
        ("storagePolicyID", .string),
      ]),
    "quobyte": structure(
      "QuobyteVolumeSource",
      [
        ("registry", .string), ("volume", .string), readOnly, ("user", .string), ("group", .string),
        ("tenant", .string),
      ]),
    "photonPersistentDisk": structure(
      "PhotonPersistentDiskVolumeSource", [("pdID", .string), fsType]),
    "portworxVolume": structure(
      "PortworxVolumeSource", [("volumeID", .string), fsType, readOnly]),
    "scaleIO": structure(
      "ScaleIOVolumeSource",
      [
        ("gateway", .string), ("system", .string), secret, ("sslEnabled", .bool),
        ("protectionDomain", .string), ("storagePool", .string), ("storageMode", .string),
        ("volumeName", .string), fsType, readOnly,
      ]),
    "storageos": structure(
      "StorageOSVolumeSource",
      [("volumeName", .string), ("volumeNamespace", .string), fsType, readOnly, secret]),
  ]
}
