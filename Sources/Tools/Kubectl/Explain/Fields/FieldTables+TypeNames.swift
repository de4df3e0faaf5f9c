extension FieldTables {
  /// The types of fields that are kept as trees without a schema, and have a name all the same.
  static let typeNames = """
    # ControllerRevision
    data | RawExtension
    # CustomResourceSubresources
    status | CustomResourceSubresourceStatus
    # JSONSchemaProps
    additionalItems | JSONSchemaPropsOrBool
    additionalProperties | JSONSchemaPropsOrBool
    default | JSON
    dependencies | map[string]JSONSchemaPropsOrStringArray
    enum | []JSON
    example | JSON
    items | JSONSchemaPropsOrArray
    maximum | number
    minimum | number
    multipleOf | number
    # ManagedFieldsEntry
    fieldsV1 | FieldsV1
    """
}
