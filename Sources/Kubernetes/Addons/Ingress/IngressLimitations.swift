import Messages

/// The parts of ingress-nginx that are not simulated.
package enum IngressLimitations {
  package static let tables: [LimitationTable] = [annotations, settings, admission, passwordHashes]

  private static let real: Text = Text(
    "ingress-nginx applies it; here it has no effect.", "真实的 ingress-nginx 会应用它，在这里不起作用。")
  private static let instead: Text = Text(
    "Annotations for rewrites, redirects, canaries, source ranges, basic authentication, CORS and cookie affinity do work.",
    "重写、重定向、金丝雀、来源地址范围、Basic 认证、CORS 和 Cookie 会话保持的注解都会生效。")

  static let annotations: LimitationTable = LimitationTable(
    "ingress-nginx annotations",
    prefix: Text("the annotation nginx.ingress.kubernetes.io/", "注解 nginx.ingress.kubernetes.io/"),
    [
      .init(
        words(annotationNames) + ["auth-type: digest"]
          + ["grpc", "grpcs", "fcgi", "auto_http"].map { "backend-protocol: " + $0 },
        real: real, instead: instead)
    ])

  static let settings: LimitationTable = LimitationTable(
    "ingress-nginx ConfigMap keys",
    prefix: Text("the ingress-nginx ConfigMap key ", "ingress-nginx 的 ConfigMap 配置项 "),
    [.init(words(settingNames), real: real, instead: instead)])

  private static let admission: LimitationTable = LimitationTable(
    "ingress-nginx admission", prefix: Text("the ingress-nginx ", "ingress-nginx 的 "),
    [
      .init(
        ["admission webhook"],
        real: Text("A real cluster rejects the Ingress.", "真实集群会拒绝这个 Ingress。"),
        instead: Text(
          "Here it was stored anyway; fix or delete it.", "这里仍然保存了它，请修改或删除。"))
    ])

  static let passwordHashes: LimitationTable = LimitationTable(
    "Basic authentication", prefix: Text("passwords hashed with ", "密码哈希算法 "),
    [
      .init(
        ["bcrypt, SHA"],
        real: Text("nginx accepts them; here they never match.", "真实的 nginx 支持它们，这里始终无法匹配。"),
        instead: Text(
          "Use htpasswd's default MD5 format, or NAME:{PLAIN}PASSWORD.",
          "请使用 htpasswd 默认的 MD5 格式，或 NAME:{PLAIN}PASSWORD。"))
    ])

  static func webhook(rejecting ingress: String, _ error: String) -> Limitation {
    Limitation(
      Text(
        "the ingress-nginx admission webhook's check of \(ingress)",
        "ingress-nginx 准入 webhook 对 \(ingress) 的检查"),
      real: Text("A real cluster rejects this Ingress: \(error).", "真实集群会拒绝这个 Ingress：\(error)。"),
      instead: admission.rows[0].instead)
  }

  private static func words(_ text: String) -> [String] {
    text.split(whereSeparator: \.isWhitespace).map(String.init)
  }

  private static let annotationNames: String = """
    affinity-canary-behavior affinity-mode auth-always-set-cookie auth-cache-duration
    auth-cache-key auth-keepalive auth-keepalive-requests auth-keepalive-share-vars
    auth-keepalive-timeout auth-method auth-proxy-set-headers auth-request-redirect
    auth-response-headers auth-signin auth-signin-redirect-param auth-snippet auth-tls-error-page
    auth-tls-match-cn auth-tls-pass-certificate-to-upstream auth-tls-secret auth-tls-verify-client
    auth-tls-verify-depth auth-url client-body-buffer-size configuration-snippet
    connection-proxy-header custom-headers custom-http-errors default-backend
    disable-proxy-intercept-errors enable-access-log enable-global-auth enable-modsecurity
    enable-opentelemetry enable-owasp-core-rules enable-rewrite-log from-to-www-redirect
    http2-push-preload limit-allowlist limit-burst-multiplier limit-connections limit-rate
    limit-rate-after limit-rpm limit-rps limit-whitelist load-balance mirror-host
    mirror-request-body mirror-target modsecurity-snippet modsecurity-transaction-id
    opentelemetry-trust-incoming-span preserve-trailing-slash proxy-buffer-size proxy-buffering
    proxy-buffers-number proxy-busy-buffers-size proxy-connect-timeout proxy-cookie-domain
    proxy-cookie-path proxy-http-version proxy-max-temp-file-size proxy-next-upstream
    proxy-next-upstream-timeout proxy-next-upstream-tries proxy-read-timeout proxy-redirect-from
    proxy-redirect-to proxy-request-buffering proxy-send-timeout proxy-ssl-ciphers proxy-ssl-name
    proxy-ssl-protocols proxy-ssl-secret proxy-ssl-server-name proxy-ssl-verify
    proxy-ssl-verify-depth relative-redirects server-snippet service-upstream
    session-cookie-change-on-failure session-cookie-conditional-samesite-none
    session-cookie-expires ssl-ciphers ssl-passthrough ssl-prefer-server-ciphers stream-snippet
    upstream-hash-by-subset upstream-hash-by-subset-size
    """

  private static let settingNames: String = """
    access-log-params access-log-path add-headers allow-backend-server-header
    allow-cross-namespace-resources annotation-value-word-blocklist app-root bind-address
    bind-address-ipv4 bind-address-ipv6 block-cidrs block-referers block-user-agents brotli-level
    brotli-min-length brotli-types client-body-buffer-size client-body-timeout
    client-header-buffer-size client-header-timeout compute-full-forwarded-for custom-http-errors
    debug-connections default-type disable-access-log disable-http-access-log disable-ipv6
    disable-ipv6-dns disable-proxy-intercept-errors disable-stream-access-log
    enable-access-log-for-default-backend enable-aio-write enable-auth-access-log enable-brotli
    enable-modsecurity enable-multi-accept enable-ocsp enable-opentelemetry
    enable-owasp-modsecurity-crs enable-real-ip enable-serial-reloads enable-syslog
    enable-underscores-in-headers error-log-level error-log-path forwarded-for-header
    forwarded-for-proxy-protocol-header forwarded-host-header generate-request-id
    geoip2-autoreload-in-minutes global-allowed-response-headers global-auth-cache-duration
    global-auth-cache-key global-auth-method global-auth-request-redirect
    global-auth-response-headers global-auth-signin global-auth-signin-redirect-param
    global-auth-snippet global-auth-url global-external-auth grpc-buffer-size-kb gzip-disable
    gzip-level gzip-min-length gzip-types hide-headers hsts hsts-include-subdomains hsts-max-age
    hsts-preload http-access-log-path http-redirect-code http-snippet http2-max-concurrent-streams
    http2-max-field-size http2-max-header-size http2-max-requests ignore-invalid-headers
    jaeger-baggage-header jaeger-collector-host jaeger-collector-port jaeger-debug-header
    jaeger-endpoint jaeger-propagation-format jaeger-sampler-host jaeger-sampler-param
    jaeger-sampler-port jaeger-sampler-type jaeger-service-name jaeger-trace-baggage-header-prefix
    jaeger-trace-context-header-name keep-alive keep-alive-requests large-client-header-buffers
    limit-conn-status-code limit-conn-zone-variable limit-rate limit-rate-after
    limit-req-status-code load-balance location-snippet log-format-escape-json
    log-format-escape-none log-format-stream log-format-upstream lua-shared-dicts main-snippet
    map-hash-bucket-size max-worker-connections max-worker-open-files modsecurity-snippet
    nginx-status-ipv4-whitelist nginx-status-ipv6-whitelist no-auth-locations
    no-tls-redirect-locations opentelemetry-config opentelemetry-operation-name
    opentelemetry-trust-incoming-span otel-max-export-batch-size otel-max-queuesize otel-sampler
    otel-sampler-parent-based otel-sampler-ratio otel-schedule-delay-millis otel-service-name
    otlp-collector-host otlp-collector-port preserve-trailing-slash proxy-add-original-uri-header
    proxy-buffer-size proxy-buffering proxy-buffers-number proxy-busy-buffers-size
    proxy-connect-timeout proxy-cookie-domain proxy-cookie-path proxy-headers-hash-bucket-size
    proxy-headers-hash-max-size proxy-http-version proxy-max-temp-file-size proxy-next-upstream
    proxy-next-upstream-timeout proxy-next-upstream-tries proxy-protocol-header-timeout
    proxy-read-timeout proxy-real-ip-cidr proxy-redirect-from proxy-redirect-to
    proxy-request-buffering proxy-send-timeout proxy-set-headers proxy-ssl-location-only
    proxy-stream-next-upstream proxy-stream-next-upstream-timeout proxy-stream-next-upstream-tries
    proxy-stream-responses proxy-stream-timeout relative-redirects retry-non-idempotent reuse-port
    server-name-hash-bucket-size server-name-hash-max-size server-snippet server-tokens
    service-upstream skip-access-log-urls ssl-buffer-size ssl-ciphers ssl-dh-param ssl-early-data
    ssl-ecdh-curve ssl-protocols ssl-reject-handshake ssl-session-cache ssl-session-cache-size
    ssl-session-ticket-key ssl-session-tickets ssl-session-timeout stream-access-log-path
    stream-snippet syslog-host syslog-port upstream-hash-by upstream-hash-by-subset
    upstream-hash-by-subset-size upstream-keepalive-connections upstream-keepalive-requests
    upstream-keepalive-time upstream-keepalive-timeout use-forwarded-headers use-geoip use-geoip2
    use-gzip use-http2 use-port-in-redirects use-proxy-protocol variables-hash-bucket-size
    variables-hash-max-size worker-cpu-affinity worker-processes worker-shutdown-timeout
    """
}
