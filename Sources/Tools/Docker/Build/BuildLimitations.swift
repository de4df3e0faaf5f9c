import Cluster
import Files
import Resources

/// What BuildKit and Docker's image commands do that is not simulated.
package enum BuildLimitations {
  package static let tables: [LimitationTable] = [instructionFlags, flags, features, imageFiles]

  static let instructionFlags = LimitationTable(
    "Dockerfile flags",
    [
      .init(
        ["FROM --platform"],
        real: Text("BuildKit uses the base image for that platform.", "真实的 BuildKit 会使用该平台的基础镜像。"),
        instead: Text("Every image here is linux/amd64.", "这里的镜像都是 linux/amd64。")),
      .init(
        ["RUN --device", "RUN --security"],
        real: Text(
          "BuildKit gives the step devices or privileges.", "真实的 BuildKit 会为该步骤提供设备或特权。"),
        instead: Text("The step runs without them.", "这里该步骤照常运行，但没有这些设备或特权。")),
      .init(
        ["RUN --mount=type=ssh"],
        real: Text(
          "BuildKit forwards your SSH agent to the step.", "真实的 BuildKit 会把你的 SSH agent 转发给该步骤。"),
        instead: Text("Use COPY for the files that the step would fetch.", "请用 COPY 提供该步骤要获取的文件。")),
      .init(
        ["RUN --mount=size"],
        real: Text("BuildKit limits the size of the tmpfs.", "真实的 BuildKit 会限制 tmpfs 的大小。"),
        instead: Text("The mount has no limit here.", "这里的挂载没有大小限制。")),
    ])

  static let flags = LimitationTable(
    "Flags of docker build",
    [
      .init(
        ["--cache-from", "--cache-to"],
        real: Text(
          "BuildKit imports or exports its cache to share it between machines.",
          "真实的 BuildKit 会导入或导出缓存，以便在多台机器之间共享。"),
        instead: Text("Only this machine's build cache is used here.", "这里只使用本机的构建缓存。")),
      .init(
        ["--annotation", "--attest", "--metadata-file", "--provenance", "--sbom"],
        real: Text(
          "BuildKit records metadata about the build or the image.", "真实的 BuildKit 会记录构建或镜像的元数据。"),
        instead: Text(
          "The image is built without it; --label and --iidfile work.",
          "这里照常构建镜像，但不记录这些数据；--label 和 --iidfile 可用。")),
      .init(
        ["--allow", "--ssh"],
        real: Text(
          "BuildKit gives RUN steps privileges or your SSH agent.",
          "真实的 BuildKit 会为 RUN 步骤提供特权或你的 SSH agent。"),
        instead: Text("The steps run without them; --secret works.", "这里的步骤没有这些权限；--secret 可用。")),
      .init(
        ["--call", "--check"],
        real: Text(
          "BuildKit checks or describes the Dockerfile without building it.",
          "真实的 BuildKit 只检查或描述 Dockerfile，不执行构建。"),
        instead: Text(
          "Run the build; it prints the most common warnings.", "请直接构建，构建时会显示最常见的警告。")),
      .init(
        ["--output"],
        real: Text("BuildKit exports the result in this form.", "真实的 BuildKit 会按这种形式导出结果。"),
        instead: Text(
          "Use --output type=local,dest=DIR, or build an image and run docker save.",
          "请改用 --output type=local,dest=目录，或先构建镜像再运行 docker save。")),
      .init(
        ["--progress"],
        real: Text("Buildx prints its progress as JSON.", "真实的 Buildx 会以 JSON 格式输出进度。"),
        instead: Text("Use --progress=plain.", "请改用 --progress=plain。")),
    ])

  static let remoteSource: String = "ADD URL"
  static let remoteContext: String = "docker build URL"
  static let compression: String = "bzip2, xz, zstd and large gzip archives"
  static let copiedProgram: String = "COPY --from of a compiled program"
  static let folderAsBase: String = "FROM --build-context NAME=DIR"
  static let largeContext: String = "build context > \(BuildContext.fileLimit) files"

  static let features = LimitationTable(
    "Docker builds and images",
    [
      .init(
        [remoteSource, remoteContext, "docker import URL"],
        real: Text(
          "Docker downloads the file or clones the Git repository.", "真实的 Docker 会下载该文件或克隆该 Git 仓库。"
        ),
        instead: Text("Put the files in a local directory and use that.", "请把文件放到本地目录中再使用。")),
      .init(
        [copiedProgram],
        real: Text(
          "A compiled program that is copied from another image runs there, given its libraries.",
          "从其他镜像复制来的已编译程序，只要依赖库齐全，就能在真实的容器中运行。"),
        instead: Text(
          "Here only the file is copied; start FROM an image that has the program.",
          "这里只复制文件，程序无法运行；请用 FROM 选择自带该程序的镜像。")),
      .init(
        [compression],
        real: Text("Docker unpacks this archive.", "真实的 Docker 会解压这个归档。"),
        instead: Text(
          "Use a plain tar file, or a gzip file that holds at most \(GzipFile.limit >> 20) MiB.",
          "请使用未压缩的 tar 文件，或解压后不超过 \(GzipFile.limit >> 20) MiB 的 gzip 文件。")),
      .init(
        [folderAsBase],
        real: Text(
          "BuildKit starts the stage with the directory's files.", "真实的 BuildKit 会以该目录的文件作为阶段的起点。"),
        instead: Text(
          "Use FROM scratch and COPY --from=NAME.", "请改用 FROM scratch 和 COPY --from=名称。")),
      .init(
        [largeContext],
        real: Text("BuildKit copies every file.", "真实的 BuildKit 会复制所有文件。"),
        instead: Text(
          "Some files are missing here; list directories such as node_modules in .dockerignore.",
          "这里会缺少部分文件，请把 node_modules 等目录写入 .dockerignore。")),
      .init(
        ["# syntax=FRONTEND"],
        real: Text("BuildKit lets that image interpret the file.", "真实的 BuildKit 会用该镜像来解释这个文件。"),
        instead: Text("The file is read as an ordinary Dockerfile.", "这里按普通的 Dockerfile 处理。")),
      .init(
        ["# check=error=true"],
        real: Text(
          "BuildKit fails the build if any check warns.", "只要有检查发出警告，真实的 BuildKit 就会让构建失败。"),
        instead: Text(
          "Here the build goes on, and prints the most common warnings.", "这里会继续构建，并显示最常见的警告。")),
      .init(
        ["DOCKER_BUILDKIT=0"],
        real: Text("Docker uses its deprecated legacy builder.", "真实的 Docker 会使用已弃用的旧版构建器。"),
        instead: Text("The build uses BuildKit here.", "这里仍使用 BuildKit 构建。")),
      .init(
        ["docker buildx create"],
        real: Text(
          "Buildx starts another builder, usually for multi-platform images.",
          "真实的 Buildx 会启动另一个构建器，通常用于构建多平台镜像。"),
        instead: Text("Use docker build with the default builder.", "请用默认构建器运行 docker build。")),
      .init(
        ["docker load of a real engine's archive"],
        real: Text("The image's programs can run.", "真实镜像中的程序可以运行。"),
        instead: Text(
          "Only archives from docker save in kubestep can be loaded; use docker pull.",
          "这里只能加载在 kubestep 中用 docker save 生成的归档，请改用 docker pull。")),
      .init(
        ["docker search"],
        real: Text(
          "Docker Hub returns many more repositories, with descriptions and stars.",
          "真实的 Docker Hub 会返回更多仓库，并附带描述和星标数。"),
        instead: Text("This list shows the images that can be pulled here.", "这里列出的是可以拉取的镜像。")),
    ])

  static let anyPath: String = "/usr, /etc and other system paths"

  static let imageFiles = LimitationTable(
    "Files of images", prefix: Text("the image's files at ", "镜像中的文件 "),
    [
      .init(
        [anyPath],
        real: Text(
          "The real image may have files there, but the images and packages here include only a few of theirs.",
          "真实的镜像在该路径下可能有文件，但这里的镜像和软件包只包含少量文件。"),
        instead: Text(
          "Copy only files that the Dockerfile itself writes.", "请只复制 Dockerfile 自己写入的文件。"))
    ])

  /// True for a path at which the real base image, or a package installed in it, may have files that the model lacks.
  static func mayReallyHave(_ image: DockerImage, _ path: String) -> Bool {
    let folders = [
      "/bin", "/etc", "/lib", "/lib64", "/opt", "/root/.local", "/sbin", "/usr", "/var",
    ]
    // These hold people's own projects.
    let projects = ["/usr/src", "/usr/app", "/var/www", "/usr/share/nginx/html"]
    return !image.base.isEmpty && folders.contains { FilePath.isWithin(path, $0) }
      && !projects.contains { FilePath.isWithin(path, $0) }
  }

  /// The limitations that a Dockerfile's parser directives run into.
  static func of(_ dockerfile: Dockerfile) -> [Limitation] {
    var found: [Limitation?] = []
    if let syntax = dockerfile.directives["syntax"], !syntax.contains("docker/dockerfile") {
      found.append(features["# syntax=FRONTEND", shownAs: "# syntax=" + syntax])
    }
    if dockerfile.directives["check"]?.contains("error=true") == true {
      found.append(features["# check=error=true"])
    }
    return found.compactMap { $0 }
  }
}
