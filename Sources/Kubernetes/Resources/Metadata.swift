import Messages
import Tree

/// A reference to the object that this one belongs to.
public struct OwnerReference: Modeled {
  public var apiVersion = ""
  public var kind = ""
  public var name = ""
  public var uid = ""
  public var controller: Bool?
  public var blockOwnerDeletion: Bool?
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<OwnerReference>(
    "OwnerReference",
    Text(
      "Identifies an owner of this object. When all owners are gone, the garbage collector deletes the object.",
      "标识该对象的一个属主。所有属主都被删除后，垃圾收集器会删除该对象。")
  ) {
    $0.field("apiVersion", \.apiVersion, always: true)
    $0.field("kind", \.kind, always: true)
    $0.field("name", \.name, always: true)
    $0.field("uid", \.uid, always: true)
    $0.field("controller", \.controller)
    $0.field("blockOwnerDeletion", \.blockOwnerDeletion)
  }
}

/// Which manager last set which fields, for server-side apply.
public struct ManagedFieldsEntry: Modeled {
  public var manager = ""
  public var operation = ""
  public var apiVersion = ""
  public var time: Time?
  public var fieldsType = ""
  public var fieldsV1: Value = .null
  public var subresource = ""
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<ManagedFieldsEntry>("ManagedFieldsEntry") {
    $0.field("manager", \.manager)
    $0.field("operation", \.operation)
    $0.field("apiVersion", \.apiVersion)
    $0.field("time", \.time)
    $0.field("fieldsType", \.fieldsType)
    $0.field("fieldsV1", \.fieldsV1)
    $0.field("subresource", \.subresource)
  }
}

/// The metadata that every object has (`metav1.ObjectMeta`).
///
/// Nearly all fields are in copy-on-write storage, because metadata is copied far more often than
/// it is changed.
public struct Metadata: Modeled {
  @usableFromInline struct Contents: Hashable, Sendable {
    @usableFromInline var name: String = ""
    @usableFromInline var generateName: String = ""
    @usableFromInline var namespace: String = ""
    @usableFromInline var uid: String = ""
    @usableFromInline var generation: Int64 = 0
    @usableFromInline var creationTimestamp: Time?
    @usableFromInline var deletionTimestamp: Time?
    @usableFromInline var deletionGracePeriodSeconds: Int64?
    @usableFromInline var labels = StringMap()
    @usableFromInline var annotations = StringMap()
    @usableFromInline var ownerReferences: [OwnerReference] = []
    @usableFromInline var finalizers: [String] = []
    @usableFromInline var managedFields: [ManagedFieldsEntry] = []
    @usableFromInline var rest = Fields()

    init() {}

    fileprivate mutating func name(_ name: String, in namespace: String, _ labels: StringMap) {
      self.name = name
      self.namespace = namespace
      self.labels = labels
    }
  }

  private static let empty = Shared(wrappedValue: Contents())
  @usableFromInline var contents: Shared<Contents>
  /// Stored outside `contents`, because every write changes it and most change no other metadata.
  public var resourceVersion = ""

  @inlinable public var name: String {
    _read { yield contents.wrappedValue.name }
    _modify { yield &contents.wrappedValue.name }
  }
  @inlinable public var generateName: String {
    _read { yield contents.wrappedValue.generateName }
    _modify { yield &contents.wrappedValue.generateName }
  }
  @inlinable public var namespace: String {
    _read { yield contents.wrappedValue.namespace }
    _modify { yield &contents.wrappedValue.namespace }
  }
  @inlinable public var uid: String {
    _read { yield contents.wrappedValue.uid }
    _modify { yield &contents.wrappedValue.uid }
  }
  @inlinable public var generation: Int64 {
    _read { yield contents.wrappedValue.generation }
    _modify { yield &contents.wrappedValue.generation }
  }
  @inlinable public var creationTimestamp: Time? {
    _read { yield contents.wrappedValue.creationTimestamp }
    _modify { yield &contents.wrappedValue.creationTimestamp }
  }
  @inlinable public var deletionTimestamp: Time? {
    _read { yield contents.wrappedValue.deletionTimestamp }
    _modify { yield &contents.wrappedValue.deletionTimestamp }
  }
  @inlinable public var deletionGracePeriodSeconds: Int64? {
    _read { yield contents.wrappedValue.deletionGracePeriodSeconds }
    _modify { yield &contents.wrappedValue.deletionGracePeriodSeconds }
  }
  @inlinable public var labels: StringMap {
    _read { yield contents.wrappedValue.labels }
    _modify { yield &contents.wrappedValue.labels }
  }
  @inlinable public var annotations: StringMap {
    _read { yield contents.wrappedValue.annotations }
    _modify { yield &contents.wrappedValue.annotations }
  }
  @inlinable public var ownerReferences: [OwnerReference] {
    _read { yield contents.wrappedValue.ownerReferences }
    _modify { yield &contents.wrappedValue.ownerReferences }
  }
  @inlinable public var finalizers: [String] {
    _read { yield contents.wrappedValue.finalizers }
    _modify { yield &contents.wrappedValue.finalizers }
  }
  @inlinable public var managedFields: [ManagedFieldsEntry] {
    _read { yield contents.wrappedValue.managedFields }
    _modify { yield &contents.wrappedValue.managedFields }
  }
  @inlinable public var rest: Fields {
    _read { yield contents.wrappedValue.rest }
    _modify { yield &contents.wrappedValue.rest }
  }

  public init() { contents = Self.empty }

  public init(name: String, namespace: String = "", labels: StringMap = [:]) {
    contents = Shared(wrappedValue: Contents())
    // Set in place: building the contents first and then storing them would copy them.
    contents.wrappedValue.name(name, in: namespace, labels)
  }

  /// The owner that manages this object (`metav1.GetControllerOf`).
  public var controller: OwnerReference? { controllerIndex.map { ownerReferences[$0] } }
  /// The UID of the controlling owner.
  public var controllerUID: String? { controllerIndex.map { ownerReferences[$0].uid } }
  /// The kind and name of the controlling owner, without a copy of the whole reference.
  public var controllerName: (kind: String, name: String)? {
    controllerIndex.map { (ownerReferences[$0].kind, ownerReferences[$0].name) }
  }

  // The index of the controller's reference: a search by value would copy each reference.
  private var controllerIndex: Int? {
    ownerReferences.indices.first { ownerReferences[$0].controller == true }
  }
  public var isBeingDeleted: Bool { deletionTimestamp != nil }

  /// True when the two differ at most in resourceVersion and managedFields.
  func isSame(_ other: Metadata) -> Bool {
    if isIdentical(to: other) { return true }
    var copy = self
    copy.resourceVersion = other.resourceVersion
    if copy.managedFields != other.managedFields { copy.managedFields = other.managedFields }
    return copy == other
  }

  /// True when the two share their storage, and so are equal apart from resourceVersion.
  public func isIdentical(to other: Metadata) -> Bool {
    contents.isIdentical(to: other.contents)
  }

  public static let schema = Schema<Metadata>(
    "ObjectMeta",
    Text(
      "Metadata that every object has, such as its name, namespace and labels.",
      "每个对象都有的元数据，例如名称、命名空间和标签。")
  ) {
    $0.field("name", \.name)
    $0.field("generateName", \.generateName)
    $0.field("namespace", \.namespace)
    $0.kept("selfLink", .string)
    $0.field("uid", \.uid)
    $0.field("resourceVersion", \.resourceVersion)
    $0.field("generation", \.generation)
    $0.field("creationTimestamp", \.creationTimestamp, always: true)
    $0.field("deletionTimestamp", \.deletionTimestamp)
    $0.field("deletionGracePeriodSeconds", \.deletionGracePeriodSeconds)
    $0.field("labels", \.labels)
    $0.field("annotations", \.annotations)
    $0.field("ownerReferences", \.ownerReferences, merging: .byKey(["uid"]))
    $0.field("finalizers", \.finalizers, merging: .set)
    $0.field("managedFields", \.managedFields)
  }
}
