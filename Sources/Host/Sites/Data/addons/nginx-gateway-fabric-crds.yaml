apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nginxgateways.gateway.nginx.org
  annotations: {}
spec:
  group: gateway.nginx.org
  scope: Namespaced
  names:
    kind: NginxGateway
    listKind: NginxGatewayList
    plural: nginxgateways
    singular: nginxgateway
    shortNames: []
    categories: []
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            description: How the controller itself runs.
            properties:
              logging:
                type: object
                default: {level: info}
                properties:
                  level: {type: string, default: info, enum: [info, debug, error]}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nginxproxies.gateway.nginx.org
  annotations: {}
spec:
  group: gateway.nginx.org
  scope: Namespaced
  names:
    kind: NginxProxy
    listKind: NginxProxyList
    plural: nginxproxies
    singular: nginxproxy
    shortNames: []
    categories: []
  versions:
  - name: v1alpha2
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            description: How the nginx of each Gateway runs.
            properties:
              kubernetes:
                type: object
                properties:
                  deployment:
                    type: object
                    properties:
                      replicas: {type: integer}
                      container:
                        type: object
                        properties:
                          image:
                            type: object
                            properties:
                              repository: {type: string}
                              tag: {type: string}
                              pullPolicy: {type: string, default: IfNotPresent, enum: [Always, Never, IfNotPresent]}
                  service:
                    type: object
                    properties:
                      type: {type: string, default: LoadBalancer, enum: [ClusterIP, LoadBalancer, NodePort]}
                      externalTrafficPolicy: {type: string, default: Local, enum: [Cluster, Local]}
                      nodePorts:
                        type: array
                        items:
                          type: object
                          required: [port, listenerPort]
                          properties:
                            port: {type: integer, minimum: 1, maximum: 65535}
                            listenerPort: {type: integer, minimum: 1, maximum: 65535}
---
