import Tree

// The value rules for pods and volumes, following `ValidatePodSpec` in pkg/apis/core/validation.
extension ValueRules {
  static let podRules: [String: Rule] = [
    "PodSpec": { spec, errors in
      errors.checkIfSet(spec["runtimeClassName"], with: NameRules.dns1123Subdomain)
    },
    "PodDNSConfig": { config, errors in
      errors.checkEach(config["searches"], with: NameRules.searchDomain)
      for option in config["options"].items {
        errors.require(option["name"].reported(at: option.path), "must not be empty")
      }
    },
    "HostAlias": { alias, errors in
      errors.checkEach(alias["hostnames"], with: NameRules.dns1123Subdomain)
    },
    "PodReadinessGate": { gate, errors in
      errors.check(gate["conditionType"], with: NameRules.qualifiedName)
    },
    "TopologySpreadConstraint": { constraint, errors in
      errors.checkPositive(constraint["minDomains"], "must be greater than zero")
      errors.checkEach(constraint["matchLabelKeys"], with: NameRules.qualifiedName)
    },
    "Sysctl": { sysctl, errors in
      errors.require(sysctl["name"], with: NameRules.sysctlName)
    },
    "NodeSelectorTerm": { term, errors in
      for requirement in term["matchFields"].items { validateNodeField(requirement, &errors) }
    },
    "PodAffinityTerm": { term, errors in
      errors.checkSelector(term["namespaceSelector"])
      for name in term["namespaces"].items {
        errors.check(name.reported(at: term["namespace"].path), with: NameRules.dns1123Label)
      }
      errors.checkEach(term["matchLabelKeys"], with: NameRules.qualifiedName)
      errors.checkEach(term["mismatchLabelKeys"], with: NameRules.qualifiedName)
    },
    "Container": { container, errors in
      let path: String = container["volumeMounts"]["recursiveReadOnly"].path
      for mount in container["volumeMounts"].items {
        errors.checkIfSet(
          mount["recursiveReadOnly"].reported(at: path),
          isOneOf: ["Disabled", "Enabled", "IfPossible"])
      }
    },
    "ResourceRequirements": { resources, errors in
      for list in [resources["limits"], resources["requests"]] {
        for (name, amount) in list.value?.object ?? Fields() where name.contains("/") {
          // A canonical quantity with a fraction ends in m, u or n.
          guard let text = amount.string, let unit = text.last, "mun".contains(unit) else {
            continue
          }
          errors.invalid("\(list.path)[\(name)]", string: text, "must be an integer")
        }
      }
    },
    "ObjectFieldSelector": { selector, errors in
      let version: String = selector["apiVersion"].text
      if version.isEmpty || version == "v1" { return }
      errors.check(selector["fieldPath"]) { _ in
        ["error converting fieldPath: unsupported pod version: " + version]
      }
    },
    "SeccompProfile": { profile, errors in
      errors.checkDescending(profile["localhostProfile"].text, profile["localhostProfile"].path)
    },
    "Probe": { probe, errors in
      errors.checkPositive(probe["terminationGracePeriodSeconds"], "must be greater than 0")
    },
    "HTTPGetAction": { action, errors in
      let headers: FieldValue = action["httpHeaders"]
      for header in headers.items {
        errors.check(header["name"].reported(at: headers.path), with: NameRules.httpHeaderName)
      }
    },
  ]

  static let volumeRules: [String: Rule] = [
    "EmptyDirVolumeSource": { source, errors in
      guard source["sizeLimit"].text.hasPrefix("-") else { return }
      errors.forbidden(
        source["sizeLimit"].path, "SizeLimit field must be a valid resource quantity")
    },
    "ProjectedVolumeSource": { volume, errors in
      for source in volume["sources"].items {
        errors.checkDescending(source["serviceAccountToken"]["path"].text, volume["path"].path)
      }
    },
    "ConfigMapProjection": validateProjectedKeys,
    "SecretProjection": validateProjectedKeys,
    "DownwardAPIProjection": { source, errors in
      Volume.validate(source.value ?? .null, "downwardAPI", at: source.path, &errors)
    },
    "PersistentVolumeSpec": { spec, errors in
      errors.checkIfSet(spec["storageClassName"], with: NameRules.dns1123Subdomain)
    },
    "CSIPersistentVolumeSource": { source, errors in
      errors.checkIfSet(source["driver"]) { NameRules.dns1123Subdomain($0.lowercased()) }
      for name in [
        "controllerExpand", "controllerPublish", "nodeExpand", "nodePublish", "nodeStage",
      ] {
        let secret: FieldValue = source[name + "SecretRef"]
        guard secret.isSet else { continue }
        errors.require(secret["name"], with: NameRules.dns1123Subdomain)
        errors.require(secret["namespace"], with: NameRules.dns1123Label)
      }
    },
    "CSIVolumeSource": { source, errors in
      let secret: FieldValue = source["nodePublishSecretRef"]
      if secret.isSet { errors.require(secret["name"], with: NameRules.dns1123Subdomain) }
    },
    "LocalVolumeSource": { source, errors in
      errors.require(source["path"]) { path in
        path.split(separator: "/").contains("..") ? ["must not contain '..'"] : []
      }
    },
    "VolumeNodeAffinity": { affinity, errors in
      for term in affinity["required"]["nodeSelectorTerms"].items {
        let typed: NodeSelectorTerm? = try? NodeSelectorTerm(tree: term.value ?? .null)
        typed?.validate(at: term.path, &errors)
      }
    },
    "TopologySelectorLabelRequirement": { requirement, errors in
      errors.check(requirement["key"], with: NameRules.qualifiedName)
    },
  ]

  @Sendable
  private static func validateProjectedKeys(_ source: FieldValue, _ errors: inout FieldErrors) {
    errors.require(source["name"])
    for item in source["items"].items {
      errors.require(item["key"])
      Volume.validate(file: item.value ?? .null, at: item.path, &errors)
    }
  }

  /// A node's name is the only field that a selector can match.
  private static func validateNodeField(_ requirement: FieldValue, _ errors: inout FieldErrors) {
    let values: FieldValue = requirement["values"]
    if !["In", "NotIn"].contains(requirement["operator"].text) {
      errors.check(requirement["operator"]) { _ in ["not a valid selector operator"] }
    } else if values.items.count != 1 {
      errors.required(
        values.path,
        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector")
    }
    guard requirement["key"].text == "metadata.name" else {
      return errors.check(requirement["key"]) { _ in ["not a valid field selector key"] }
    }
    errors.checkEach(values, with: NameRules.dns1123Subdomain)
  }
}
