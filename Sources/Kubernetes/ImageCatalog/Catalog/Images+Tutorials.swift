extension ImageRegistry {
  /// Images that tutorials use. Most are nginx serving a single page.
  static let tutorials: [ImageRecipe] = [
    page(
      "docker/getting-started", title: "Getting started",
      "This container serves Docker's tutorial. Here it says only that it runs."),
    page(
      "docker/welcome-to-docker", title: "Welcome to Docker",
      "Congratulations: you have run your first container."),
    page(
      "dockersamples/static-site", title: "Hello Docker!", "This is a static page in a container."),
    page(
      "prakhar1989/static-site", title: "Hello Docker!", "This is being served from a container."),
    page(
      "prakhar1989/catnip", title: "catnip", "A page with a picture of a cat, from a container.",
      port: 5000),
    page(
      "docker/101-tutorial", title: "Docker 101", "This container serves Docker's first course."),
    ImageRecipe(
      "bmuschko/nodejs-hello-world", ImageTags("1.0.0", hasLatest: false), megabytes: 350,
      runs: ["./hello-world.js"], ports: [3000], pages: [3000: ["/": "Hello World\n"]],
      tools: "curl"),
    ImageRecipe(
      "registry.k8s.io/fluentd-gcp", ImageTags("1.30", hasLatest: false), megabytes: 130,
      runs: ["fluentd"], isServer: true),
    ImageRecipe(
      "kodekloud/event-simulator", ImageTags(""), on: .alpine, megabytes: 29,
      entrypoint: ["sh", "/event-simulator.sh"], files: ["/event-simulator.sh": eventSimulator]),
  ]

  /// A script that logs simulated shop activity to standard output and to a file.
  private static let eventSimulator: String = EmbeddedFiles["event-simulator"]

  private static func page(
    _ name: String, title: String, _ text: String, port: Int32 = 80
  ) -> ImageRecipe {
    let html = """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <title>\(title)</title>
      </head>
      <body>
      <h1>\(title)</h1>
      <p>\(text)</p>
      </body>
      </html>

      """
    if port != 80 {
      return ImageRecipe(
        name, ImageTags(""), megabytes: 350, runs: ["./app.py"], ports: [port],
        pages: [port: ["/": html]])
    }
    return ImageRecipe(
      name, ImageTags(""), on: .alpine, megabytes: 20, entrypoint: ["/docker-entrypoint.sh"],
      runs: ["nginx", "-g", "daemon off;"], ports: [80],
      files: NginxFiles.all.merging(["/usr/share/nginx/html/index.html": html]),
      links: NginxFiles.links, folders: NginxFiles.folders, pages: [80: ["/": html]])
  }
}
