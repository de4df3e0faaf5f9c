# CustomResourceDefinitions, their schemas, and APIServices.
- types: [APIServiceSpec]
  fields:
    group:
      en: The API group that is served.
      zh-Hans: 所提供的 API 组。
    groupPriorityMinimum:
      en: The group's least rank in discovery; higher comes first.
      zh-Hans: 该组在 API 发现中的最低优先级；越大越靠前。
    insecureSkipTLSVerify:
      en: Trusts the server without checking its certificate.
      zh-Hans: 不校验证书就信任对方服务器。
    service:
      en: Where requests are passed on to; without it the API server answers itself.
      zh-Hans: 请求转发给哪个 Service；不填则由 API 服务器自己应答。
    version:
      en: The version that is served, such as v1beta1.
      zh-Hans: 所提供的版本，例如 v1beta1。
    versionPriority:
      en: The version's rank in its group; higher comes first.
      zh-Hans: 该版本在组内的优先级；越大越靠前。
- types: [CustomResourceConversion]
  fields:
    strategy:
      en: None (the default) only rewrites apiVersion; Webhook has a server convert.
      zh-Hans: None（默认）只改写 apiVersion；Webhook 交给外部服务转换。
    webhook:
      en: The server that converts, for the strategy Webhook.
      zh-Hans: 策略为 Webhook 时负责转换的服务。
- types: [WebhookConversion]
  fields:
    conversionReviewVersions:
      en: The versions of ConversionReview that it understands, the best first.
      zh-Hans: 它支持的 ConversionReview 版本，优先的在前。
- types: [CustomResourceSubresources]
  fields:
    scale:
      en: Adds /scale, which kubectl scale and autoscalers use.
      zh-Hans: 启用 /scale，供 kubectl scale 和自动扩缩器使用。
    status:
      en: Adds /status, which is then the only way to write the status.
      zh-Hans: 启用 /status，此后只能通过它写入状态。
- types: [CustomResourceSubresourceScale]
  fields:
    labelSelectorPath:
      en: The field with the pods' selector as text, which autoscalers need.
      zh-Hans: 以文本存放 Pod 选择算符的字段，自动扩缩器需要它。
    specReplicasPath:
      en: The field with the desired number, such as .spec.replicas.
      zh-Hans: 存放期望副本数的字段，例如 .spec.replicas。
    statusReplicasPath:
      en: The field with the observed number, such as .status.replicas.
      zh-Hans: 存放实际副本数的字段，例如 .status.replicas。
- types: [CustomResourceValidation]
  fields:
    openAPIV3Schema:
      en: The objects' fields and their types; other fields are dropped.
      zh-Hans: 对象的字段及其类型；未列出的字段会被丢弃。
- types: [JSONSchemaProps]
  fields:
    $ref:
      en: A pointer to another schema; CRDs may not use it.
      zh-Hans: 指向另一个模式；CRD 中不可使用。
    $schema:
      en: The dialect of JSON Schema; CRDs leave it out.
      zh-Hans: JSON Schema 的方言；CRD 中不填。
    additionalItems:
      en: The schema of elements beyond those listed; CRDs may not use it.
      zh-Hans: 所列元素之外的元素的模式；CRD 中不可使用。
    additionalProperties:
      en: The schema of the values of a map with free keys.
      zh-Hans: 键名不限的映射中，值的模式。
    allOf:
      en: The value must fit each of these schemas.
      zh-Hans: 值须符合其中每个模式。
    anyOf:
      en: The value must fit at least one of these schemas.
      zh-Hans: 值须至少符合其中一个模式。
    default:
      en: The value that is filled in where the field is left out.
      zh-Hans: 省略该字段时填入的值。
    definitions:
      en: Named schemas for $ref; CRDs may not use them.
      zh-Hans: 供 $ref 引用的具名模式；CRD 中不可使用。
    dependencies:
      en: Fields that call for other fields; CRDs may not use it.
      zh-Hans: 字段之间的依赖；CRD 中不可使用。
    description:
      en: The text that kubectl explain shows.
      zh-Hans: kubectl explain 显示的说明。
    enum:
      en: The only values that are allowed.
      zh-Hans: 仅允许这些取值。
    example:
      en: A sample value for readers.
      zh-Hans: 供读者参考的示例值。
    exclusiveMaximum:
      en: If true, maximum itself is too large.
      zh-Hans: 为 true 时不能等于 maximum。
    exclusiveMinimum:
      en: If true, minimum itself is too small.
      zh-Hans: 为 true 时不能等于 minimum。
    externalDocs:
      en: A link to further reading.
      zh-Hans: 指向更多文档的链接。
    format:
      en: A known form such as date-time or ipv4; unknown ones are not checked.
      zh-Hans: 已知的格式，例如 date-time 或 ipv4；未知格式不作检查。
    id:
      en: An identifier of the schema; CRDs may not use it.
      zh-Hans: 模式的标识；CRD 中不可使用。
    items:
      en: The schema of a list's elements.
      zh-Hans: 列表元素的模式。
    maxItems:
      en: The most elements of a list.
      zh-Hans: 列表最多有几个元素。
    maxLength:
      en: The most characters of a string.
      zh-Hans: 字符串最多有几个字符。
    maxProperties:
      en: The most keys of an object.
      zh-Hans: 对象最多有几个键。
    maximum:
      en: The upper bound of a number.
      zh-Hans: 数值的上限。
    minItems:
      en: The fewest elements of a list.
      zh-Hans: 列表至少有几个元素。
    minLength:
      en: The fewest characters of a string.
      zh-Hans: 字符串至少有几个字符。
    minProperties:
      en: The fewest keys of an object.
      zh-Hans: 对象至少有几个键。
    minimum:
      en: The lower bound of a number.
      zh-Hans: 数值的下限。
    multipleOf:
      en: The number must be divisible by this.
      zh-Hans: 数值须是它的整数倍。
    not:
      en: The value must not fit this schema.
      zh-Hans: 值不得符合这个模式。
    nullable:
      en: Keeps a null, which is otherwise dropped or defaulted.
      zh-Hans: 保留 null；否则 null 会被丢弃或换成默认值。
    oneOf:
      en: The value must fit exactly one of these schemas.
      zh-Hans: 值须恰好符合其中一个模式。
    pattern:
      en: A regular expression that a string must match.
      zh-Hans: 字符串须匹配的正则表达式。
    patternProperties:
      en: Schemas for keys that match patterns; CRDs may not use it.
      zh-Hans: 按正则表达式为键指定模式；CRD 中不可使用。
    properties:
      en: The fields of an object, each with its schema.
      zh-Hans: 对象的各个字段及其模式。
    required:
      en: The fields that must be there.
      zh-Hans: 必填的字段。
    title:
      en: A short heading for readers.
      zh-Hans: 供读者阅读的简短标题。
    type:
      en: object, array, string, integer, number or boolean.
      zh-Hans: object、array、string、integer、number 或 boolean。
    uniqueItems:
      en: "May not be true in CRDs; use x-kubernetes-list-type: set."
      zh-Hans: "CRD 中不能设为 true；请用 x-kubernetes-list-type: set。"
    x-kubernetes-embedded-resource:
      en: The value is a whole object, with apiVersion, kind and metadata.
      zh-Hans: 该值是一个完整的对象，带有 apiVersion、kind 和 metadata。
    x-kubernetes-int-or-string:
      en: Takes both an integer and a string, like 3 and "25%".
      zh-Hans: 整数和字符串都接受，例如 3 和 "25%"。
    x-kubernetes-list-map-keys:
      en: The fields that tell elements apart in a list of type map.
      zh-Hans: 在 map 类型的列表中，用哪些字段区分元素。
    x-kubernetes-list-type:
      en: "How a list is merged: atomic (whole, the default), set (by value) or map (by key)."
      zh-Hans: 列表如何合并：atomic（整体替换，默认）、set（按值）或 map（按键）。
    x-kubernetes-map-type:
      en: "How an object is merged: granular (key by key, the default) or atomic (whole)."
      zh-Hans: 对象如何合并：granular（逐键，默认）或 atomic（整体替换）。
    x-kubernetes-preserve-unknown-fields:
      en: Keeps fields that the schema does not name.
      zh-Hans: 保留模式中未列出的字段。
    x-kubernetes-validations:
      en: Tests in CEL that the value must pass.
      zh-Hans: 该值必须通过的 CEL 检查。
- types: [ExternalDocumentation]
  fields:
    description:
      en: A few words about the linked page.
      zh-Hans: 对所链接页面的简介。
    url:
      en: The address of the page.
      zh-Hans: 页面的地址。
- types: [ValidationRule]
  fields:
    fieldPath:
      en: The field below this place that the error names.
      zh-Hans: 报错时指出此处之下的哪个字段。
    optionalOldSelf:
      en: Runs a rule with oldSelf even where there is no old value.
      zh-Hans: 即使没有旧值，也执行用到 oldSelf 的规则。
    reason:
      en: The sort of error that is reported; FieldValueInvalid by default.
      zh-Hans: 报告的错误类型；默认为 FieldValueInvalid。
    rule:
      en: CEL that must be true; self is the value here, oldSelf the one before.
      zh-Hans: 必须成立的 CEL 表达式；self 是此处的值，oldSelf 是修改前的值。
