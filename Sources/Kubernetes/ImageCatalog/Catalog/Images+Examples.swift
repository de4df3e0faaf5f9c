import Resources

extension ImageRegistry {
  /// Small sample servers that courses and documentation use.
  static let examples: [ImageRecipe] =
    helloApps("gcr.io/google-samples")
    + helloApps("us-docker.pkg.dev/google-samples/containers/gke")
    + [
      ImageRecipe(
        "gcr.io/google-samples/node-hello", ImageTags("1.0", hasLatest: false), megabytes: 250,
        runs: ["node", "server.js"], ports: [8080],
        files: ["/server.js": SampleScripts.node(port: 8080, answers: "'Hello Kubernetes!'")],
        isForBuilding: true),
      ImageRecipe(
        "luksa/kubia", ImageTags(""), megabytes: 260, entrypoint: ["node", "app.js"], ports: [8080],
        files: [
          "/app.js": SampleScripts.node(
            port: 8080, greeting: "Kubia server starting...",
            answers: #""You've hit " + os.hostname() + "\n""#)
        ], isForBuilding: true),
      ImageRecipe(
        "dgkanatsios/simpleapp", ImageTags(""), on: .alpine, megabytes: 25,
        runs: ["node", "index.js"], ports: [8080], folder: "/app",
        files: [
          "/app/index.js": SampleScripts.node(
            port: 8080, answers: #"'Hello world from ' + os.hostname() + ' and version 2.0\n'"#)
        ]),
      ImageRecipe(
        "gcr.io/google-samples/hello-go-gke", ImageTags("1.0", hasLatest: false), on: .alpine,
        megabytes: 4, runs: ["/usr/bin/hello-go"], ports: [80],
        pages: [80: ["/": "{\"message\":\"Hello\"}\n"]]),
      ImageRecipe(
        "gcr.io/google-samples/hello-frontend", ImageTags("1.0", hasLatest: false), megabytes: 70,
        runs: ["nginx", "-g", "daemon off;"], ports: [80],
        files: NginxFiles.withDirective("proxy_pass http://hello"), links: NginxFiles.links,
        folders: NginxFiles.folders),
      ImageRecipe(
        "ahmet/app-on-two-ports", ImageTags(""), on: .alpine, megabytes: 4, runs: ["/app"],
        ports: [8000, 5000],
        pages: [
          8000: ["/": "Hello from HTTP server.\n"],
          5000: ["/metrics": "http.requests=1\ngo.goroutines=5\ngo.cpus=4\n"],
        ]),
      ImageRecipe(
        "bprashanth/nginxhttps", ImageTags("1.0", hasLatest: false), megabytes: 70,
        runs: ["nginx", "-g", "daemon off;"], ports: [80, 443], files: NginxFiles.all,
        links: NginxFiles.links, folders: NginxFiles.folders),
      bootcamp("gcr.io/google-samples/kubernetes-bootcamp"),
      bootcamp("docker.io/jocatalin/kubernetes-bootcamp"),
      ImageRecipe(
        "gcr.io/google-samples/cassandra", ImageTags("v13 v14"), megabytes: 110,
        runs: ["/run.sh"], ports: [9042], tools: "procps"),
      ImageRecipe(
        "gcr.io/google-samples/xtrabackup", ImageTags("1.0"), megabytes: 90, runs: ["bash"],
        tools: "*"),
      ImageRecipe(
        "docker.io/hashicorp/http-echo", ImageTags("0.2.3 1.0.0", variants: "alpine"),
        on: .distroless, megabytes: 3, entrypoint: ["/http-echo"], ports: [5678],
        presets: ["latest": ["ECHO_TEXT": "hello-world"], "1.0.0": ["ECHO_TEXT": "hello-world"]]),
      ImageRecipe(
        "docker.io/traefik/whoami", ImageTags("v1.8.7 v1.10.4 v1.11.0"), on: .distroless,
        megabytes: 3, entrypoint: ["/whoami"], ports: [80]),
      ImageRecipe(
        "docker.io/containous/whoami", ImageTags("v1.5.0"), on: .distroless, megabytes: 3,
        entrypoint: ["/whoami"], ports: [80]),
      ImageRecipe(
        "docker.io/nginxdemos/hello", ImageTags("0.4", variants: "plain text"),
        on: .alpine, megabytes: 20, entrypoint: ["/docker-entrypoint.sh"],
        runs: ["nginx", "-g", "daemon off;"], ports: [80],
        files: NginxFiles.answering(
          #"Server address: $server_addr:$server_port\nServer name: $hostname\nDate: $time_local\nURI: $request_uri\nRequest ID: $request_id"#
        ),
        links: NginxFiles.links,
        folders: NginxFiles.folders),
      ImageRecipe(
        "docker.io/kennethreitz/httpbin", ImageTags(""), on: .ubuntu, megabytes: 200,
        runs: ["gunicorn"], ports: [80],
        pages: [
          80: [
            "/": "<!DOCTYPE html>\n<title>httpbin.org</title>\n", "/get": "{\n  \"args\": {}\n}\n",
            "/status/200": "",
          ]
        ]),
      ImageRecipe(
        "docker.io/stefanprodan/podinfo", ImageTags("5.2.1 6.0.4 6.5.4 6.7.1 6.9.2"), on: .alpine,
        megabytes: 30, runs: ["./podinfo"], ports: [9898], user: 100, userName: "app",
        users: [podinfoUser], pages: [9898: podinfo]),
      ImageRecipe(
        "ghcr.io/stefanprodan/podinfo", ImageTags("5.2.1 6.0.4 6.5.4 6.7.1 6.9.2"), on: .alpine,
        megabytes: 30, runs: ["./podinfo"], ports: [9898], user: 100, userName: "app",
        users: [podinfoUser], pages: [9898: podinfo]),
      ImageRecipe(
        "docker.io/jmalloc/echo-server", ImageTags("0.1.0 0.3.7"), on: .distroless, megabytes: 4,
        entrypoint: ["/bin/echo-server"], ports: [8080]),
      ImageRecipe(
        "docker.io/ealen/echo-server", ImageTags("0.9.2"), on: .alpine, megabytes: 50,
        entrypoint: ["docker-entrypoint.sh"], runs: ["node", "webserver.js"], ports: [80],
        folder: "/app",
        files: [
          "/app/webserver.js": SampleScripts.node(
            port: 80,
            answers:
              "JSON.stringify({http: {method: request.method, originalUrl: request.url, protocol: 'http'}, request: {headers: request.headers}, environment: {HOSTNAME: os.hostname()}})"
          )
        ]),
      ImageRecipe(
        "docker.io/kicbase/echo-server", ImageTags("1.0"), on: .distroless, megabytes: 2,
        entrypoint: ["/bin/echo-server"], ports: [8080]),
      ImageRecipe(
        "docker.io/kodekloud/webapp-color", ImageTags("v1 v2 v3"), on: .alpine, megabytes: 32,
        entrypoint: ["python", "app.py"], ports: [8080], folder: "/opt",
        files: SampleScripts.flask(
          at: "/opt/app.py", setup: "color = os.environ.get('APP_COLOR', 'blue')",
          answers:
            #"'<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ' + color + ';">\n<h1>Hello from ' + socket.gethostname() + '!</h1>\n</body>\n'"#
        )),
      ImageRecipe(
        "docker.io/fluent/fluentd",
        ImageTags("v1.12.4 v1.14.6 v1.16.9 v1.17.1", variants: "1 debian"),
        on: .alpine, megabytes: 20, entrypoint: ["/bin/entrypoint.sh"], runs: ["fluentd"],
        user: 100, userName: "fluent",
        users: [ImageUser(name: "fluent", number: 100, group: ("fluent", 101))],
        isServer: true),
      ImageRecipe(
        "docker.io/fluent/fluent-bit", ImageTags("1.9.10 2.2.3 3.0.7 3.2.10 4.0.9"),
        on: .distroless, megabytes: 35, entrypoint: ["/fluent-bit/bin/fluent-bit"], isServer: true),
      ImageRecipe(
        "quay.io/prometheus/node-exporter", ImageTags("v1.3.1 v1.8.2 v1.9.1"), on: .busybox,
        megabytes: 12, entrypoint: ["/bin/node_exporter"], ports: [9100], user: 65534,
        userName: "nobody"),
      ImageRecipe(
        "quay.io/fluentd_elasticsearch/fluentd", ImageTags("v2.5.2 v3.4.0 v5.0.1"), megabytes: 100,
        entrypoint: ["/entrypoint.sh"], runs: ["fluentd"], isServer: true),
      ImageRecipe(
        "mcr.microsoft.com/dotnet/samples", ImageTags("", names: [("aspnetapp", "")]),
        megabytes: 110, runs: ["./aspnetapp"], ports: [8080]),
    ]

  private static let podinfoUser = ImageUser(
    name: "app", number: 100, group: ("app", 101), home: "/home/app")
  private static let podinfo = [
    "/": "{\n  \"message\": \"greetings from podinfo\"\n}",
    "/healthz": "{\n  \"status\": \"OK\"\n}", "/readyz": "{\n  \"status\": \"OK\"\n}",
  ]

  /// The sample application of the "Kubernetes Basics" tutorial, which responds with its version.
  private static func bootcamp(_ repository: String) -> ImageRecipe {
    let presets = [("latest", "1"), ("v1", "1"), ("v2", "2"), ("v3", "3")].map { tag, release in
      (tag, StringMap([("NODE_VERSION", "6.3.1"), ("RELEASE", release)]))
    }
    return ImageRecipe(
      repository, ImageTags("v1 v2 v3"), megabytes: 83,
      runs: ["node", "server.js"], ports: [8080],
      files: [
        "/server.js": """
        const http = require('http');
        const os = require('os');
        const release = process.env.RELEASE;
        const server = http.createServer((request, response) => {
          response.writeHead(200);
          response.end("Hello Kubernetes bootcamp! | Running on: " + os.hostname() + " | v=" + release + "\\n");
        });
        server.listen(8080);
        console.log("Kubernetes Bootcamp App Started");

        """
      ], presets: Dictionary(uniqueKeysWithValues: presets), tools: "curl")
  }

  /// The same samples in Google's old and new registry.
  private static func helloApps(_ registry: String) -> [ImageRecipe] {
    [
      ImageRecipe(
        registry + "/hello-app", ImageTags("1.0 2.0", hasLatest: false), on: .alpine,
        megabytes: 11, runs: ["./hello-app"], ports: [8080],
        presets: ["2.0": ["HELLO_VERSION": "2.0.0"]]),
      ImageRecipe(
        registry + "/gb-frontend", ImageTags("v3 v4 v5"), megabytes: 180,
        entrypoint: ["docker-php-entrypoint"], runs: ["apache2-foreground"], ports: [80],
        files: [
          "/var/www/html/index.html": "<html ng-app=\"redis\">\n<title>Guestbook</title>\n</html>\n"
        ],
        tools: "curl"),
      ImageRecipe(
        registry + "/gb-redis-follower", ImageTags("v1 v2"), megabytes: 40,
        entrypoint: ["docker-entrypoint.sh"], runs: ["redis-server"], ports: [6379],
        folder: "/data", folders: ["/data"]),
      ImageRecipe(
        registry + "/gb-redisslave", ImageTags("v1 v2 v3"), megabytes: 40,
        entrypoint: ["docker-entrypoint.sh"], runs: ["redis-server"], ports: [6379],
        folder: "/data", folders: ["/data"]),
      ImageRecipe(
        registry + "/whereami", ImageTags("v1.2.24"), on: .alpine, megabytes: 50,
        runs: ["python3", "app.py"], ports: [8080], folder: "/app",
        files: SampleScripts.flask(
          at: "/app/app.py", setup: "metadata = os.environ.get('METADATA', '')",
          answers: "{'metadata': metadata, 'pod_name': socket.gethostname()}")),
    ]
  }
}
