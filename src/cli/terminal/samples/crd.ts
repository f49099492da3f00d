/** A custom kind with a schema, a rule, columns and both subresources. */
export const crdYaml = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: trees.garden.example.org
spec:
  group: garden.example.org
  scope: Namespaced
  names: {kind: Tree, plural: trees}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [species]
            properties:
              species:
                type: string
                enum: [apple, pear, plum]
                x-kubernetes-validations:
                - {rule: self == oldSelf, message: a tree keeps its species}
              branches: {type: integer, maximum: 20, default: 3}
          status:
            type: object
            properties:
              branches: {type: integer}
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.branches, statusReplicasPath: .status.branches}
    selectableFields:
    - jsonPath: .spec.species
    additionalPrinterColumns:
    - {name: Species, type: string, jsonPath: .spec.species}
    - {name: Branches, type: integer, jsonPath: .spec.branches}
`;
