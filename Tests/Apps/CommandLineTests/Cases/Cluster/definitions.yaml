- id: structural-schemas
  source: apiextensions-apiserver, pkg/apiserver/schema/validation.go and pkg/apis/apiextensions/validation/validation.go
  files:
    crd.yaml: &lamps |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: lamps.home.example.com}
      spec:
        group: home.example.com
        scope: Namespaced
        names: {plural: lamps, kind: Lamp}
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    watts: {type: integer}
                    room: {type: string}
  steps:
  - run: "sed 's/{type: string}/{minLength: 1}/' crd.yaml | kubectl apply -f -"
    err: 'spec\.validation\.openAPIV3Schema\.properties\[spec\]\.properties\[room\]\.type: Required value: must not be empty for specified object fields'
    exit: 1
  - run: "sed 's/{type: string}/{type: text}/' crd.yaml | kubectl apply -f -"
    err: 'Unsupported value: "text": supported values: "array", "boolean", "integer", "number", "object", "string"'
    exit: 1
  - run: "sed 's/{type: string}/{type: array, uniqueItems: true}/' crd.yaml | kubectl apply -f -"
    err: ['items: Required value: must be specified', 'uniqueItems: Forbidden']
    exit: 1
  - run: "sed 's/{type: string}/{type: string, default: 3}/' crd.yaml | kubectl apply -f -"
    err: 'default: Invalid value: "integer"'
    exit: 1
  - run: "sed 's/{type: string}/{type: string, anyOf: [{type: string}]}/' crd.yaml | kubectl apply -f -"
    err: 'anyOf\[0\]\.type: Forbidden: must be empty to be structural'
    exit: 1
  - run: "sed 's/{type: string}/{type: string, pattern: \"[a-z\"}/' crd.yaml | kubectl apply -f -"
    err: 'must be a valid regular expression'
    exit: 1
  - run: "sed 's/{type: string}/{type: object, additionalProperties: false, properties: {a: {type: string}}}/' crd.yaml | kubectl apply -f -"
    err: additionalProperties and properties are mutual exclusive
    exit: 1
  - run: "sed 's/{type: string}/{type: array, items: {type: object}, x-kubernetes-list-type: map}/' crd.yaml | kubectl apply -f -"
    err: 'x-kubernetes-list-map-keys: Required value'
    exit: 1
  - run: "sed 's/{type: string}/{x-kubernetes-int-or-string: true}/' crd.yaml | kubectl apply -f -"
    out: created
    exit: 0

- id: changes-reach-existing-objects
  source: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
  files:
    crd.yaml: *lamps
    lamp.yaml: |
      apiVersion: home.example.com/v1
      kind: Lamp
      metadata: {name: desk}
      spec: {watts: 40, room: study}
    new.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: lamps.home.example.com}
      spec:
        group: home.example.com
        scope: Namespaced
        names: {plural: lamps, kind: Lamp, shortNames: [lp]}
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Color, type: string, jsonPath: .spec.color}]
          subresources: {scale: {specReplicasPath: .spec.bulbs, statusReplicasPath: .status.bulbs}}
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    watts: {type: integer, maximum: 10}
                    bulbs: {type: integer, default: 1}
                    color: {type: string, default: white}
  steps:
  - kubectl apply -f crd.yaml
  - kubectl apply -f lamp.yaml
  - kubectl apply -f new.yaml
  - {run: kubectl get lp, out: '^desk\s+white$'}
  - {run: "kubectl get lamp desk -o jsonpath='{.spec}'", out: white, lacks: study}
  - {run: "kubectl get crd lamps.home.example.com -o jsonpath='{.status.acceptedNames.shortNames}'", out: lp}
  # Reads do not change storage.
  - kubectl apply -f crd.yaml
  - {run: "kubectl get lamp desk -o jsonpath='{.spec}'", out: study, lacks: white}
  - kubectl apply -f new.yaml
  # Ratcheting lets the unchanged wattage pass.
  - {run: kubectl scale lamp desk --replicas=2, out: scaled}
  - {run: kubectl label lamp desk old=yes, out: labeled}
  - {run: "kubectl patch lamp desk --type=merge -p '{\"spec\":{\"watts\":41}}'", err: less than or equal to 10, exit: 1}
  - run: "sed 's/name: v1/name: v2/' new.yaml | kubectl apply -f -"
    err: 'status.storedVersions\[0\]: Invalid value: "v1": must appear in spec.versions'
    exit: 1
  - "sed 's/served: true/served: false/' new.yaml | kubectl apply -f -"
  - {run: kubectl get lamps, exit: 1}
  - kubectl apply -f new.yaml
  - {run: kubectl get lamps, out: ^desk}
  - run: "kubectl patch crd lamps.home.example.com --type=json -p '[{\"op\":\"add\",\"path\":\"/spec/versions/-\",\"value\":{\"name\":\"v2\",\"served\":true,\"storage\":false,\"schema\":{\"openAPIV3Schema\":{\"type\":\"object\"}}}}]'"
    notes: home.example.com/v2
