// The options of the versions in Debian 12, and of BusyBox for wget and nc.
extension ToolOptions {
  static let tools: [String] = [
    "curl", "wget", "ss", "netstat", "tcpdump", "conntrack", "sysctl", "ping", "traceroute", "nc",
    "iptables-save",
  ]

  static func of(_ tool: String) -> ToolOptions? {
    switch tool {
    case "curl": curl
    case "wget": wget
    case "ss": ss
    case "netstat": netstat
    case "tcpdump": tcpdump
    case "conntrack": conntrack
    case "sysctl": sysctl
    case "ping": ping
    case "traceroute": traceroute
    case "nc": nc
    case "iptables-save": iptablesSave
    default: nil
    }
  }

  private static let curl: ToolOptions =
    ToolOptions(
      "curl",
      simulated: """
        s|silent S|show-error i|include I|head v|verbose f|fail k|insecure
        L|location|location-trusted X|request: H|header: d|data|data-ascii|data-binary: data-raw:
        data-urlencode: json: G|get o|output: O|remote-name w|write-out: m|max-time: A|user-agent:
        u|user: e|referer: b|cookie: c|cookie-jar: D|dump-header: url: oauth2-bearer:
        connect-timeout: cacert: tls-max: http1.1 resolve: V|version #|progress-bar no-progress-meter
        """,
      harmless: """
        4|ipv4 g|globoff q|disable N|no-buffer http2 1|tlsv1
        tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 basic noproxy: no-keepalive keepalive-time: tcp-nodelay
        path-as-is proto: proto-redir: ssl-no-revoke
        """,
      skipped: """
        compressed retry: retry-delay: retry-max-time: retry-connrefused retry-all-errors
        limit-rate: max-redirs: 0|http1.0 create-dirs trace: trace-ascii: trace-time Z|parallel
        J|remote-header-name R|remote-time
        """,
      missing: """
        abstract-unix-socket: alt-svc: anyauth a|append aws-sigv4: capath: E|cert: cert-status
        cert-type: ciphers: compressed-ssh K|config: connect-to: C|continue-at: create-file-mode:
        crlf crlfile: curves: delegation: digest disable-eprt disable-epsv
        disallow-username-in-url dns-interface: dns-ipv4-addr: dns-ipv6-addr: dns-servers:
        doh-cert-status doh-insecure doh-url: egd-file: engine: etag-compare: etag-save:
        expect100-timeout: fail-early fail-with-body false-start F|form: form-escape form-string:
        ftp-account: ftp-alternative-to-user: ftp-create-dirs ftp-method: ftp-pasv P|ftp-port:
        ftp-pret ftp-skip-pasv-ip ftp-ssl-ccc ftp-ssl-ccc-mode: ftp-ssl-control
        happy-eyeballs-timeout-ms: haproxy-protocol h|help: hostpubmd5: hostpubsha256: hsts:
        http0.9 http2-prior-knowledge http3 http3-only ignore-content-length interface: 6|ipv6
        j|junk-session-cookies key: key-type: krb: libcurl: l|list-only local-port: login-options:
        mail-auth: mail-from: mail-rcpt: mail-rcpt-allowfails M|manual max-filesize: metalink
        negotiate n|netrc netrc-file: netrc-optional :|next no-alpn no-clobber no-npn no-sessionid
        ntlm ntlm-wb output-dir: parallel-immediate parallel-max: pass: pinnedpubkey: post301
        post302 post303 preproxy: proto-default: x|proxy: proxy-anyauth proxy-basic proxy-cacert:
        proxy-capath: proxy-cert: proxy-cert-type: proxy-ciphers: proxy-crlfile: proxy-digest
        proxy-header: proxy-insecure proxy-key: proxy-key-type: proxy-negotiate proxy-ntlm
        proxy-pass: proxy-pinnedpubkey: proxy-service-name: proxy-ssl-allow-beast
        proxy-ssl-auto-client-cert proxy-tls13-ciphers: proxy-tlsauthtype: proxy-tlspassword:
        proxy-tlsuser: proxy-tlsv1 U|proxy-user: proxy1.0: p|proxytunnel pubkey: Q|quote:
        random-file: r|range: rate: raw remote-name-all remove-on-error request-target:
        sasl-authzid: sasl-ir service-name: socks4: socks4a: socks5: socks5-basic socks5-gssapi
        socks5-gssapi-nec socks5-gssapi-service: socks5-hostname: Y|speed-limit: y|speed-time: ssl
        ssl-allow-beast ssl-auto-client-cert ssl-reqd ssl-revoke-best-effort 2|sslv2 3|sslv3
        stderr: styled-output suppress-connect-headers tcp-fastopen t|telnet-option: tftp-blksize:
        tftp-no-options z|time-cond: tls13-ciphers: tlsauthtype: tlspassword: tlsuser: tr-encoding
        unix-socket: T|upload-file: url-query: B|use-ascii xattr
        """,
      status: 2,
      unknown: {
        "curl: option \($0): is unknown\ncurl: try 'curl --help' or 'curl --manual' for more information"
      })

  private static let wget: ToolOptions =
    ToolOptions(
      "wget",
      simulated: """
        q|quiet S|server-response O|output-document: T|timeout|connect-timeout|read-timeout:
        U|user-agent: header: post-data: spider no-check-certificate P|directory-prefix:
        """,
      harmless: """
        t|tries: c|continue Y|proxy: no-proxy no-verbose v|verbose 4|inet4-only no-cache
        no-cookies no-hsts no-dns-cache progress: show-progress
        """,
      skipped: """
        o|output-file: a|append-output: retry-connrefused waitretry: w|wait: limit-rate:
        max-redirect: N|timestamping no-clobber d|debug content-on-error https-only
        """,
      missing: """
        V|version h|help b|background e|execute: report-speed: i|input-file: F|force-html B|base:
        config: no-config rejected-log: retry-on-http-error: no-netrc start-pos:
        no-if-modified-since no-use-server-timestamps dns-timeout: random-wait Q|quota:
        bind-address: restrict-file-names: ignore-case 6|inet6-only prefer-family: user: password:
        ask-password use-askpass: no-iri local-encoding: remote-encoding: unlink xattr
        no-directories x|force-directories no-host-directories protocol-directories cut-dirs:
        http-user: http-password: default-page: E|adjust-extension ignore-length compression:
        proxy-user: proxy-password: referer: save-headers no-http-keep-alive load-cookies:
        save-cookies: keep-session-cookies post-file: method: body-data: body-file:
        content-disposition auth-no-challenge secure-protocol: certificate: certificate-type:
        private-key: private-key-type: ca-certificate: ca-directory: crl-file: pinnedpubkey:
        ciphers: hsts-file ftp-user: ftp-password: no-remove-listing no-glob no-passive-ftp
        preserve-permissions retr-symlinks ftps-implicit ftps-resume-ssl
        ftps-clear-data-connection ftps-fallback-to-ftp warc-file: warc-header: warc-max-size:
        warc-cdx warc-dedup: no-warc-compression no-warc-digests no-warc-keep-log warc-tempdir:
        r|recursive l|level: delete-after k|convert-links convert-file-only backups:
        K|backup-converted m|mirror p|page-requisites strict-comments A|accept: R|reject:
        accept-regex: reject-regex: regex-type: D|domains: exclude-domains: follow-ftp
        follow-tags: ignore-tags: H|span-hosts L|relative I|include-directories:
        trust-server-names X|exclude-directories: no-parent
        """)

  private static let ss: ToolOptions =
    ToolOptions(
      "ss",
      simulated: "l|listening t|tcp u|udp a|all p|processes H|no-header",
      harmless: "n|numeric 4|ipv4 O|oneline",
      skipped: """
        e|extended i|info o|options m|memory r|resolve w|raw x|unix T|threads Z|context z|contexts
        tos cgroup
        """,
      missing: """
        s|summary 6|ipv6 0|packet d|dccp S|sctp M|mptcp K|kill E|events N|net: f|family:
        A|query|socket: D|diag: F|filter: b|bpf h|help V|version vsock xdp tipc
        """,
      status: 255)

  private static let netstat: ToolOptions =
    ToolOptions(
      "netstat",
      simulated: "t|tcp u|udp l|listening n|numeric a|all p|programs|program r|route",
      harmless: "W|wide 4|inet v|verbose",
      skipped: "e|extend o|timers x|unix w|raw c|continuous",
      missing: """
        i|interfaces s|statistics g|groups M|masquerade 6|inet6 C|cache F|fib A|protocol: h|help
        V|version
        """)

  private static let tcpdump: ToolOptions =
    ToolOptions(
      "tcpdump",
      simulated: "i|interface: c: s|snapshot-length: e v t x X A p|no-promiscuous-mode",
      harmless: """
        n l U|packet-buffered N f O|no-optimize K|dont-verify-checksums B|buffer-size:
        Z|relinquish-privileges: immediate-mode
        """,
      skipped: """
        q S|absolute-tcp-sequence-numbers #|number Q|direction: u b
        """,
      missing: """
        w: r: D|list-interfaces d L|list-data-link-types y|linktype: F: C: G: W: T: E:
        I|monitor-mode J j: h|help version
        """)

  private static let conntrack: ToolOptions =
    ToolOptions(
      "conntrack",
      simulated: """
        L|dump D|delete F|flush C|count p|proto: s|src|orig-src: d|dst|orig-dst:
        sport|orig-port-src: dport|orig-port-dst: r|reply-src: q|reply-dst: n|src-nat g|dst-nat
        """,
      harmless: "f|family:",
      skipped: "o|output: z|zero",
      missing: """
        E|event I|create U|update G|get S|stats j|any-nat u|status: m|mark: w|zone: state:
        reply-port-src: reply-port-dst: h|help V|version
        """,
      status: 2)

  private static let sysctl: ToolOptions =
    ToolOptions(
      "sysctl",
      simulated: "e|ignore n|values q|quiet w|write a|all A X N|names",
      missing: "b|binary r|pattern: d|h|help V|version deprecated dry-run")

  private static let ping: ToolOptions =
    ToolOptions(
      "ping",
      simulated: "b c: D e: f i: I: m: M: O p: q Q: s: t: V w: W:",
      harmless: "4 n v a B L",
      skipped: "A l: R T: U r d S: F:",
      missing: "6 h",
      status: 2)

  private static let traceroute: ToolOptions =
    ToolOptions(
      "traceroute",
      simulated: """
        F|dont-fragment I|icmp n f|first: m|max-hops: p|port: q|queries: w|wait: N|sim-queries:
        """,
      harmless: "4 d|debug",
      skipped: "t|tos: z|sendwait: A|as-path-lookups e|extensions back mtu",
      missing: """
        6 T|tcp U|udp r s|source: i|interface: g|gateway: P|protocol: M|module: V|version help
        """,
      status: 2,
      unknown: { "Bad option `\($0)' (argc 1)" })

  private static let nc: ToolOptions =
    ToolOptions(
      "nc",
      simulated: "N k l p: s: u v z w: q: d",
      harmless: "4 n D r I: O:",
      skipped: "C i: t T: M: m: W: b",
      missing: "6 e: c: U x: X: P: F S Z V: h")

  private static let iptablesSave: ToolOptions =
    ToolOptions(
      "iptables-save",
      simulated: "c|counters t|table:",
      harmless: "M|modprobe:",
      missing: "f|file: V|version")
}
