const pod = (script: string): string =>
  `{ restartPolicy: Never, containers: [{ name: main, image: busybox, command: [sh, -c, '${script}'] }] }`;

/** A chart whose values switch on each feature that a release has to handle. */
export const SHOP: Readonly<Record<string, string>> = {
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\nappVersion: "2.0"\n',
  'shop/values.yaml': 'replicas: 1\nimage: nginx\nexitCode: 0\n',
  'shop/crds/coupon.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: coupons.shop.example }
spec:
  group: shop.example
  scope: Namespaced
  names: { kind: Coupon, plural: coupons }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`,
  'shop/templates/NOTES.txt': `{{ $found := lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name -}}
replicas: {{ dig "spec" "replicas" "none" $found }} -> {{ .Values.replicas }}, coupons: {{ .Capabilities.APIVersions.Has "shop.example/v1/Coupon" }}
{{ tpl (.Values.note | default "") . }}`,
  'shop/templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ .Release.Name }} }
spec:
  replicas: {{ .Values.replicas }}
  selector: { matchLabels: { app: {{ .Release.Name }} } }
  template:
    metadata: { labels: { app: {{ .Release.Name }} } }
    spec: { containers: [{ name: web, image: {{ .Values.image }} }] }
`,
  'shop/templates/maps.yaml': `{{ range .Values.maps }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ . }}
  annotations: { {{ if eq . "kept" }}helm.sh/resource-policy: keep{{ end }} }
{{ end }}`,
  'shop/templates/hooks.yaml': `{{ with .Values.hook }}
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: { helm.sh/hook: {{ . }}, helm.sh/hook-delete-policy: 'before-hook-creation,hook-succeeded' }
spec:
  backoffLimit: 0
  template:
    spec: ${pod('exit {{ $.Values.exitCode }}').replace('{', '{ serviceAccountName: migrator,')}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: migrator
  annotations: { helm.sh/hook: {{ . }}, helm.sh/hook-weight: '-1', helm.sh/hook-delete-policy: hook-succeeded }
{{ end }}`,
  'shop/templates/test.yaml': `apiVersion: v1
kind: Pod
metadata: { name: smoke, annotations: { helm.sh/hook: test } }
spec: ${pod('echo checked; exit {{ .Values.exitCode }}')}
`,
};
