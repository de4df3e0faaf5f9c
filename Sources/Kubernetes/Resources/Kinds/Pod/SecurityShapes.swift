import Tree

/// The shapes of security contexts.
enum SecurityShapes {
  /// A field that is a pointer in Go, so that unset differs from zero.
  private static func pointer(_ name: String, _ shape: Shape) -> FieldShape {
    var field = FieldShape(name, shape)
    field.isPointer = true
    return field
  }

  private static let seLinux = pointer(
    "seLinuxOptions",
    .inline(
      "SELinuxOptions",
      [
        FieldShape("user", .string), FieldShape("role", .string), FieldShape("type", .string),
        FieldShape("level", .string),
      ]))
  private static let profile = [
    FieldShape("type", .string), pointer("localhostProfile", .string),
  ]
  private static let windows = pointer(
    "windowsOptions",
    .inline(
      "WindowsSecurityContextOptions",
      [
        pointer("gmsaCredentialSpecName", .string), pointer("gmsaCredentialSpec", .string),
        pointer("runAsUserName", .string), pointer("hostProcess", .bool),
      ]))

  static let container = Shape.inline(
    "SecurityContext",
    [
      pointer(
        "capabilities",
        .inline(
          "Capabilities",
          [
            FieldShape("add", .list(.string)), FieldShape("drop", .list(.string)),
          ])),
      pointer("privileged", .bool), seLinux, windows, pointer("runAsUser", .int64),
      pointer("runAsGroup", .int64), pointer("runAsNonRoot", .bool),
      pointer("readOnlyRootFilesystem", .bool), pointer("allowPrivilegeEscalation", .bool),
      pointer("procMount", .string),
      pointer("seccompProfile", .inline("SeccompProfile", profile)),
      pointer("appArmorProfile", .inline("AppArmorProfile", profile)),
    ])

  static let pod = Shape.inline(
    "PodSecurityContext",
    [
      seLinux, windows, pointer("runAsUser", .int64), pointer("runAsGroup", .int64),
      pointer("runAsNonRoot", .bool), FieldShape("supplementalGroups", .list(.int64)),
      pointer("supplementalGroupsPolicy", .string), pointer("fsGroup", .int64),
      FieldShape(
        "sysctls",
        .list(
          .inline("Sysctl", [FieldShape("name", .string), FieldShape("value", .string)]))),
      pointer("fsGroupChangePolicy", .string),
      pointer("seccompProfile", .inline("SeccompProfile", profile)),
      pointer("appArmorProfile", .inline("AppArmorProfile", profile)),
      pointer("seLinuxChangePolicy", .string),
    ])
}
