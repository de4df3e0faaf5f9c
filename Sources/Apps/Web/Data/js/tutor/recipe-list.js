/** @type {SandboxRecipe[]} Each one works in the default sandbox, before or after any other. */
export const SANDBOX_RECIPES = [
  {
    name: ["Deploy and expose", "部署并暴露服务"],
    about: [
      "Run three pods behind a Service, and send it a request. Then click the Service, and choose Send customers.",
      "在 Service 后面运行三个 Pod，向它发送请求。然后点击 Service，选择“持续发送请求”。",
    ],
    commands: [
      "kubectl create deployment web --image=nginx --replicas=3",
      "kubectl expose deployment web --port=80",
      "kubectl run client --image=busybox -- sleep 1d",
      "kubectl exec client -- wget -qO- web",
    ],
  },
  {
    name: ["Break a node", "让节点故障"],
    about: [
      "Disconnect a node, wait until its pod is replaced, and rewind.",
      "断开一个节点，等待它上面的 Pod 被替换，再回到故障之前。",
    ],
    commands: [
      "kubectl create deployment api --image=nginx --replicas=3",
      "mark healthy",
      "unplug node-2",
      "sleep 360",
      "rewind",
      "goto healthy",
    ],
    needs: "node-2",
  },
  {
    name: ["Roll out", "滚动更新"],
    about: ["Update an image, list each change of the rollout, and roll it back.", "更新镜像，列出滚动更新中的每个变化，再回滚。"],
    commands: [
      "kubectl create deployment shop --image=nginx:1.27 --replicas=3",
      "kubectl set image deployment/shop nginx=nginx:1.28",
      "changes",
      "kubectl rollout undo deployment/shop",
    ],
  },
  {
    name: ["Build an image", "构建镜像"],
    about: ["Write a Dockerfile, build it and run the image.", "编写 Dockerfile，构建并运行镜像。"],
    commands: [
      "mkdir -p site && echo 'FROM nginx:1.27' > site/Dockerfile",
      "echo 'RUN echo Hello > /usr/share/nginx/html/index.html' >> site/Dockerfile",
      "docker build -t site:1 site",
      "docker run -d --name site -p 8080:80 site:1",
      "curl localhost:8080",
    ],
  },
  {
    name: ["Ask why", "查找原因"],
    about: ["Start a pod with a mistyped tag, ask for the cause, and fix it.", "用写错的镜像标签启动 Pod，查出原因并修复。"],
    commands: [
      "kubectl run typo --image=nginx:1.277",
      "why pod/typo",
      "kubectl set image pod/typo typo=nginx:1.27",
      "kubectl wait --for=condition=Ready pod/typo",
    ],
  },
];

/** What one click deploys in a new sandbox, and the Service that its customers visit. */
export const SHOP = {
  commands: [
    "kubectl create deployment shop --image=hashicorp/http-echo:1.0 --replicas=3 -- /http-echo -text='Hat shop'",
    "kubectl expose deployment shop --port=80 --target-port=5678",
  ],
  service: "Service default/shop",
};
