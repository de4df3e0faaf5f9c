# The types of fields that are kept as trees without a schema, and have a name all the same.
- types: [ControllerRevision]
  fields:
    data: RawExtension
- types: [CustomResourceSubresources]
  fields:
    status: CustomResourceSubresourceStatus
- types: [JSONSchemaProps]
  fields:
    additionalItems: JSONSchemaPropsOrBool
    additionalProperties: JSONSchemaPropsOrBool
    default: JSON
    dependencies: map[string]JSONSchemaPropsOrStringArray
    enum: "[]JSON"
    example: JSON
    items: JSONSchemaPropsOrArray
    maximum: number
    minimum: number
    multipleOf: number
- types: [ManagedFieldsEntry]
  fields:
    fieldsV1: FieldsV1
