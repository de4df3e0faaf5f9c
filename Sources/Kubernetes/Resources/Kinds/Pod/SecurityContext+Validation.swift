import Tree

/// The validation of security contexts, following `ValidateSecurityContext` and
/// `validatePodSpecSecurityContext`.
enum SecurityRules {
  static func validate(pod context: Value, at path: String, _ errors: inout FieldErrors) {
    validateUsers(context, ["fsGroup", "runAsUser", "runAsGroup"], at: path, &errors)
    for (index, group) in (context["supplementalGroups"]?.array ?? []).enumerated() {
      validate(id: group.int ?? 0, at: "\(path).supplementalGroups[\(index)]", &errors)
    }
    errors.checkOneOf(
      context["fsGroupChangePolicy"]?.string, path + ".fsGroupChangePolicy", "Always",
      "OnRootMismatch")
    validateProfiles(context, at: path, &errors)
  }

  static func validate(container context: Value, at path: String, _ errors: inout FieldErrors) {
    validateUsers(context, ["runAsUser", "runAsGroup"], at: path, &errors)
    validateProfiles(context, at: path, &errors)
    guard context["allowPrivilegeEscalation"]?.bool == false else { return }
    let adds = context["capabilities"]?["add"]?.array?.compactMap(\.string) ?? []
    if context["privileged"]?.bool == true {
      errors.invalid(
        path, errors.shown(context, SecurityShapes.container),
        "cannot set `allowPrivilegeEscalation` to false and `privileged` to true")
    }
    if adds.contains("CAP_SYS_ADMIN") {
      errors.invalid(
        path, errors.shown(context, SecurityShapes.container),
        "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN")
    }
  }

  private static func validateUsers(
    _ context: Value, _ names: [String], at path: String, _ errors: inout FieldErrors
  ) {
    for name in names {
      if let id = context[name]?.int { validate(id: id, at: path + "." + name, &errors) }
    }
  }

  private static func validate(id: Int64, at path: String, _ errors: inout FieldErrors) {
    if !(0...Int64(Int32.max) ~= id) {
      errors.invalid(path, id, "must be between 0 and 2147483647, inclusive")
    }
  }

  private static func validateProfiles(
    _ context: Value, at path: String, _ errors: inout FieldErrors
  ) {
    for (name, label) in [("seccompProfile", "seccomp"), ("appArmorProfile", "AppArmor")] {
      guard let profile = context[name], profile.object != nil else { continue }
      let profilePath = path + "." + name
      let type = profile["type"]?.string ?? ""
      let file = profile["localhostProfile"]?.string ?? ""
      switch type {
      case "Localhost":
        let allowsEmpty: Bool = name == "seccompProfile" && profile["localhostProfile"] == ""
        if file.isEmpty, !allowsEmpty {
          errors.required(
            profilePath + ".localhostProfile", "must be set when \(label) type is Localhost")
        }
      case "RuntimeDefault", "Unconfined":
        if !file.isEmpty {
          errors.invalid(
            profilePath + ".localhostProfile", string: file,
            "can only be set when \(label) type is Localhost")
        }
      case "": errors.required(profilePath + ".type", "type is required when \(name) is set")
      default:
        errors.unsupported(
          profilePath + ".type", type, ["Localhost", "RuntimeDefault", "Unconfined"])
      }
    }
  }
}
