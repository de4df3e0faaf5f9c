import Cluster
import Console
import Testing
import Tree
import Web

private let createWeb: String = "kubectl create deployment web --image=nginx:1.27 --replicas=2"

@Suite struct ClusterSceneTests {
  @Test func faultsShowOnComponentsNodesAndPods() throws {
    let run = try FrameRecording(
      world: "kubeadm", "stop kubelet@node-2", "hang kube-scheduler", "unplug node-1", createWeb)
    #expect(run.thing("Node control-plane")?["parent"] == "ControlPlane")
    #expect(run.thing("Component kubelet@node-2")?["health"] == "down")
    #expect(run.thing("Component containerd@node-2")?["health"] == "ok")
    #expect(run.thing("Component kube-scheduler@control-plane")?["state"] == "hangs")
    #expect(run.thing("Node node-1")?["facts"] == [["text": "cut off", "tone": "mismatch"]])
    let pods = run.things("cluster", kind: "Pod").filter { $0["isSystem"] == nil }
    #expect(pods.map { $0["parent"] } == [nil, nil])
    #expect(pods.map { $0["group"] } == ["web", "web"])
    #expect(run.detail("why", of: "Component kubelet@node-2").contains("$ stop kubelet@node-2"))
    run.expectConsistency()
  }

  @Test(arguments: ["default", "ha", "gke", "minikube", "netlab-udp"])
  func everyThingHasDetails(world: String) throws {
    let run = try FrameRecording(world: world)
    run.expectConsistency()
    let things = run.things("cluster")
    #expect(things.count >= 8)
    for id in things.prefix(12).compactMap({ $0["id"]?.string }) {
      #expect(run.frame.details(of: id)?["yaml"]?.string?.isEmpty == false, "\(id)")
    }
    for id in ["", "Pod", "Pod default/none", "Component x@y", "Container $(id)", "a/b c"] {
      #expect(run.frame.details(of: id) == nil, "\(id)")
    }
  }

  @Test func containersOfOneNameOnTwoHostsStayApart() throws {
    let lines = [
      "on server-1 docker run -d --name web nginx:1.27", "docker network create shop",
      "docker run -d --name web --network shop nginx:1.27",
    ]
    var run = try FrameRecording(world: "docker")
    for line in lines { run.type(line) }
    let containers = run.things("cluster", kind: "Container")
    #expect(containers.map { $0["parent"] } == ["Network shop@workstation", "Host server-1"])
    let ids = containers.compactMap { $0["id"]?.string }
    #expect(run.detail("why", of: ids[0]).contains("$ " + lines[2]))
    #expect(run.detail("why", of: ids[1]).contains("$ " + lines[0]))
    #expect(run.requests.contains { $0["label"] == "POST /containers/web/start" })
    let yaml = run.detail("yaml", of: ids[0])
    #expect(run.type("docker inspect web") == yaml)
  }

  @Test func podsBeyondTheLimitAreCounted() throws {
    let run = try FrameRecording(
      world: "single", "stop kube-scheduler",
      "kubectl create deployment web --image=nginx:1.27 --replicas=2001")
    let objects = run.frame.tree["objects"]
    #expect(objects?["omitted"]?["Pod"] == .int(2001))
    let lastFacts = run.things("objects").map { $0["facts"]?.array?.last?["text"] }
    #expect(lastFacts == ["app=web", "2001 pods"])
  }
}

@Suite struct ObjectsSceneTests {
  @Test func linksLeadFromAnIngressToPodsAndTheirConfiguration() throws {
    let run = try FrameRecording(
      world: "default", "kubectl create configmap settings --from-literal=a=b", createWeb,
      "kubectl set env deployment/web --from=configmap/settings",
      "kubectl expose deployment web --port=80", "kubectl autoscale deployment web --max=4",
      "kubectl create ingress shop --rule=/a=web:80 --rule=/b=typo:80",
      "kubectl create namespace other", "kubectl -n other run web --image=nginx:1.27 -l app=web")
    let links = run.frame.tree["objects"]?["links"]?.array ?? []
    func targets(_ kind: Value) -> [String] {
      links.filter { $0["kind"] == kind }.compactMap { $0["to"]?.string }
    }
    #expect(targets("routes") == ["Service default/web", "Service default/typo"])
    #expect(targets("sends").map { $0.prefix(16) } == ["Pod default/web-", "Pod default/web-"])
    #expect(targets("selects").isEmpty)
    #expect(targets("uses") == ["ConfigMap default/settings", "ConfigMap default/settings"])
    #expect(targets("scales") == ["Deployment default/web"])
    #expect(run.thing("Service default/typo", in: "objects")?["health"] == "down")
    #expect(run.thing("Pod other/web", in: "objects")?["labels"] == ["app": "web"])
    #expect(run.detail("why", of: "Service default/typo").contains("There is no service/typo"))
    run.expectConsistency()
  }

  @Test func overviewsSelectTheCardsOfThePicture() throws {
    let run = try FrameRecording(
      world: "default", createWeb, "kubectl run bad --image=nosuch",
      "kubectl create job once --image=busybox:1.36 -- true",
      "kubectl create service clusterip empty --tcp=80",
      "kubectl expose deployment web --port=80", "docker run -d --name db redis",
      "unplug node-2", "sleep 60", "picture deploy job svc pods nodes container/db")
    func flatten(_ cards: Value?) -> [Value] {
      (cards?.array ?? []).flatMap { [$0] + flatten($0["parts"]) }
    }
    let listed = run.things("cluster") + run.things("objects")
    var kinds: Set<String> = []
    for card in flatten(run.frame.tree["picture"]) {
      for same in listed where same["id"] == card["id"] {
        kinds.insert(card["icon"]?.string ?? "")
        for field in ["kind", "name", "state", "health"] { #expect(same[field] == card[field]) }
      }
    }
    #expect(kinds.isSuperset(of: ["Deployment", "Job", "Service", "Pod", "Node", "Container"]))
  }

  @Test func detailsMatchTheTerminalAndFollowUndo() throws {
    let id = "Deployment default/web"
    var run = try FrameRecording(world: "default", createWeb)
    #expect(run.detail("changes", of: id) == "new\n")
    run.type("kubectl scale deployment web --replicas=3")
    #expect(run.detail("changes", of: id).contains(".spec.replicas: 2 -> 3"))
    var terminal = run
    #expect(terminal.type("why deployment/web") == run.detail("why", of: id))
    #expect(terminal.type("kubectl get deployment web -o yaml") == run.detail("yaml", of: id))
    #expect(terminal.detail("changes", of: id) == "")
    run.type("undo")
    #expect(run.detail("changes", of: id).contains(".spec.replicas: 3 -> 2"))
    #expect(run.requests.isEmpty)
    run.type("undo")
    #expect(run.things("objects").isEmpty)
    #expect(run.detail("changes", of: id) == "gone\n")
  }

  @Test func textIsInTheSessionsLanguage() {
    var run = FrameRecording(Console(WorldSetup.standard, language: .chinese))
    run.type(createWeb)
    run.type("stop kube-scheduler")
    #expect(run.frame.tree["language"] == "zh-Hans")
    #expect(run.detail("changes", of: "Component kube-scheduler") == "运行中 -> 已停止\n")
    #expect(run.detail("why", of: "Deployment default/web").contains("kubectl 创建 Deployment web"))
  }
}

@Suite struct RequestTests {
  @Test func aCommandListsItsCascadeInOrder() throws {
    let run = try FrameRecording(world: "single", "kubectl run web --image=nginx:1.27")
    #expect(
      run.requests.prefix(3).map { $0["label"] }
        == ["create pods web", "create pods/binding web", "update pods/status web"])
    #expect(run.requests.first?["from"] == "Client kubectl")
    #expect(run.requests.first?["store"] == "Component etcd")
    #expect(run.requests.dropFirst().first?["from"] == "Component kube-scheduler")
  }

  @Test func stepsShowOnlyTheCurrentEvent() throws {
    var run = try FrameRecording(world: "single", "kubectl run web --image=nginx:1.27")
    for line in ["back 8", "step", "step 3", "back"] {
      let output = run.type(line)
      let text = try #require(run.requests.first?["text"]?.string)
      #expect(run.requests.count == 1)
      #expect(output.contains(text), "\(line)")
    }
    let event = try #require(run.frame.tree["event"]?.int)
    let current = run.requests
    run.type("back 3")
    run.type("goto \(event)")
    #expect(run.requests == current)
  }
}
