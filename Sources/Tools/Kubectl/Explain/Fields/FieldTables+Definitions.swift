extension FieldTables {
  /// CustomResourceDefinitions, their schemas, and APIServices.
  static let definitions = """
    # APIServiceSpec
    group | The API group that is served. | 所提供的 API 组。
    groupPriorityMinimum | The group's least rank in discovery; higher comes first. | 该组在 API 发现中的最低优先级；越大越靠前。
    insecureSkipTLSVerify | Trusts the server without checking its certificate. | 不校验证书就信任对方服务器。
    service | Where requests are passed on to; without it the API server answers itself. | 请求转发给哪个 Service；不填则由 API 服务器自己应答。
    version | The version that is served, such as v1beta1. | 所提供的版本，例如 v1beta1。
    versionPriority | The version's rank in its group; higher comes first. | 该版本在组内的优先级；越大越靠前。
    # CustomResourceConversion
    strategy | None (the default) only rewrites apiVersion; Webhook has a server convert. | None（默认）只改写 apiVersion；Webhook 交给外部服务转换。
    webhook | The server that converts, for the strategy Webhook. | 策略为 Webhook 时负责转换的服务。
    # WebhookConversion
    conversionReviewVersions | The versions of ConversionReview that it understands, the best first. | 它支持的 ConversionReview 版本，优先的在前。
    # CustomResourceSubresources
    scale | Adds /scale, which kubectl scale and autoscalers use. | 启用 /scale，供 kubectl scale 和自动扩缩器使用。
    status | Adds /status, which is then the only way to write the status. | 启用 /status，此后只能通过它写入状态。
    # CustomResourceSubresourceScale
    labelSelectorPath | The field with the pods' selector as text, which autoscalers need. | 以文本存放 Pod 选择算符的字段，自动扩缩器需要它。
    specReplicasPath | The field with the desired number, such as .spec.replicas. | 存放期望副本数的字段，例如 .spec.replicas。
    statusReplicasPath | The field with the observed number, such as .status.replicas. | 存放实际副本数的字段，例如 .status.replicas。
    # CustomResourceValidation
    openAPIV3Schema | The objects' fields and their types; other fields are dropped. | 对象的字段及其类型；未列出的字段会被丢弃。
    # JSONSchemaProps
    $ref | A pointer to another schema; CRDs may not use it. | 指向另一个模式；CRD 中不可使用。
    $schema | The dialect of JSON Schema; CRDs leave it out. | JSON Schema 的方言；CRD 中不填。
    additionalItems | The schema of elements beyond those listed; CRDs may not use it. | 所列元素之外的元素的模式；CRD 中不可使用。
    additionalProperties | The schema of the values of a map with free keys. | 键名不限的映射中，值的模式。
    allOf | The value must fit each of these schemas. | 值须符合其中每个模式。
    anyOf | The value must fit at least one of these schemas. | 值须至少符合其中一个模式。
    default | The value that is filled in where the field is left out. | 省略该字段时填入的值。
    definitions | Named schemas for $ref; CRDs may not use them. | 供 $ref 引用的具名模式；CRD 中不可使用。
    dependencies | Fields that call for other fields; CRDs may not use it. | 字段之间的依赖；CRD 中不可使用。
    description | The text that kubectl explain shows. | kubectl explain 显示的说明。
    enum | The only values that are allowed. | 仅允许这些取值。
    example | A sample value for readers. | 供读者参考的示例值。
    exclusiveMaximum | If true, maximum itself is too large. | 为 true 时不能等于 maximum。
    exclusiveMinimum | If true, minimum itself is too small. | 为 true 时不能等于 minimum。
    externalDocs | A link to further reading. | 指向更多文档的链接。
    format | A known form such as date-time or ipv4; unknown ones are not checked. | 已知的格式，例如 date-time 或 ipv4；未知格式不作检查。
    id | An identifier of the schema; CRDs may not use it. | 模式的标识；CRD 中不可使用。
    items | The schema of a list's elements. | 列表元素的模式。
    maxItems | The most elements of a list. | 列表最多有几个元素。
    maxLength | The most characters of a string. | 字符串最多有几个字符。
    maxProperties | The most keys of an object. | 对象最多有几个键。
    maximum | The upper bound of a number. | 数值的上限。
    minItems | The fewest elements of a list. | 列表至少有几个元素。
    minLength | The fewest characters of a string. | 字符串至少有几个字符。
    minProperties | The fewest keys of an object. | 对象至少有几个键。
    minimum | The lower bound of a number. | 数值的下限。
    multipleOf | The number must be divisible by this. | 数值须是它的整数倍。
    not | The value must not fit this schema. | 值不得符合这个模式。
    nullable | Keeps a null, which is otherwise dropped or defaulted. | 保留 null；否则 null 会被丢弃或换成默认值。
    oneOf | The value must fit exactly one of these schemas. | 值须恰好符合其中一个模式。
    pattern | A regular expression that a string must match. | 字符串须匹配的正则表达式。
    patternProperties | Schemas for keys that match patterns; CRDs may not use it. | 按正则表达式为键指定模式；CRD 中不可使用。
    properties | The fields of an object, each with its schema. | 对象的各个字段及其模式。
    required | The fields that must be there. | 必填的字段。
    title | A short heading for readers. | 供读者阅读的简短标题。
    type | object, array, string, integer, number or boolean. | object、array、string、integer、number 或 boolean。
    uniqueItems | May not be true in CRDs; use x-kubernetes-list-type: set. | CRD 中不能设为 true；请用 x-kubernetes-list-type: set。
    x-kubernetes-embedded-resource | The value is a whole object, with apiVersion, kind and metadata. | 该值是一个完整的对象，带有 apiVersion、kind 和 metadata。
    x-kubernetes-int-or-string | Takes both an integer and a string, like 3 and "25%". | 整数和字符串都接受，例如 3 和 "25%"。
    x-kubernetes-list-map-keys | The fields that tell elements apart in a list of type map. | 在 map 类型的列表中，用哪些字段区分元素。
    x-kubernetes-list-type | How a list is merged: atomic (whole, the default), set (by value) or map (by key). | 列表如何合并：atomic（整体替换，默认）、set（按值）或 map（按键）。
    x-kubernetes-map-type | How an object is merged: granular (key by key, the default) or atomic (whole). | 对象如何合并：granular（逐键，默认）或 atomic（整体替换）。
    x-kubernetes-preserve-unknown-fields | Keeps fields that the schema does not name. | 保留模式中未列出的字段。
    x-kubernetes-validations | Tests in CEL that the value must pass. | 该值必须通过的 CEL 检查。
    # ExternalDocumentation
    description | A few words about the linked page. | 对所链接页面的简介。
    url | The address of the page. | 页面的地址。
    # ValidationRule
    fieldPath | The field below this place that the error names. | 报错时指出此处之下的哪个字段。
    optionalOldSelf | Runs a rule with oldSelf even where there is no old value. | 即使没有旧值，也执行用到 oldSelf 的规则。
    reason | The sort of error that is reported; FieldValueInvalid by default. | 报告的错误类型；默认为 FieldValueInvalid。
    rule | CEL that must be true; self is the value here, oldSelf the one before. | 必须成立的 CEL 表达式；self 是此处的值，oldSelf 是修改前的值。
    """
}
