/// Annotations that provisioners and the volume controller share.
public enum VolumeAnnotation {
  public static let provisionedBy: String = "pv.kubernetes.io/provisioned-by"
}
