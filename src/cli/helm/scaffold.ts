// The chart that `helm create` writes. Its files, helpers and values have the names that tutorials refer to.
import { emitYaml } from '../../lib/yaml/index.ts';
import type { ChartFiles } from './chart/chart.ts';

const FULLNAME = '{{ include "<CHART>.fullname" . }}';

/** A field that appears only if its value is set. */
const optional = (indent: number, field: string, value = field): string =>
  [`{{- with .Values.${value} }}`, `${field}: {{- toYaml . | nindent ${indent + 2} }}`, '{{- end }}']
    .map((line) => ' '.repeat(indent) + line)
    .join('\n');

const header = (apiVersion: string, kind: string, name = FULLNAME): string => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  labels: {{- include "<CHART>.labels" . | nindent 4 }}`;

const VALUES = `# Templates read these defaults as .Values. Override them with --set or -f.

replicaCount: 1

image:
  repository: nginx
  # An empty tag means the appVersion in Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Objects are named RELEASE-CHART. These replace the second part, or the whole name.
nameOverride: ""
fullnameOverride: ""

service:
  type: ClusterIP
  # The container has to listen on this port too.
  port: 80

# Needs an ingress controller.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: Prefix
  tls: []

# Needs the Gateway API and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /

# Takes over from replicaCount. Its target is relative to resources.requests.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 10
  targetCPUUtilizationPercentage: 80

serviceAccount:
  create: true
  name: ""
  automount: true
  annotations: {}

# These go into the container as they are.
readinessProbe:
  httpGet:
    path: /
    port: http
livenessProbe:
  httpGet:
    path: /
    port: http
resources: {}
securityContext: {}
volumeMounts: []

# These go into the Pod.
podLabels: {}
podAnnotations: {}
podSecurityContext: {}
volumes: []
nodeSelector: {}
affinity: {}
tolerations: []
`;

const HELPERS = `{{/* Named templates, which the other files use with "include". Names and label values may have 63 characters. */}}

{{- define "<CHART>.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* RELEASE-CHART, or just RELEASE if that already mentions the chart. */}}
{{- define "<CHART>.fullname" -}}
{{- $chart := include "<CHART>.name" . -}}
{{- $name := .Release.Name -}}
{{- if not (contains $chart $name) -}}
  {{- $name = print $name "-" $chart -}}
{{- end -}}
{{ .Values.fullnameOverride | default $name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "<CHART>.chart" -}}
{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* A Deployment's selector is immutable, so these must not change in an upgrade. */}}
{{- define "<CHART>.selectorLabels" -}}
app.kubernetes.io/name: {{ include "<CHART>.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "<CHART>.labels" -}}
{{ include "<CHART>.selectorLabels" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "<CHART>.chart" . }}
{{- end }}

{{- define "<CHART>.serviceAccountName" -}}
{{- $fallback := .Values.serviceAccount.create | ternary (include "<CHART>.fullname" .) "default" -}}
{{ .Values.serviceAccount.name | default $fallback }}
{{- end }}
`;

const FILES = {
  '.helmignore': '# Files that are not part of the chart, one pattern per line.\n.git/\n.gitignore\n*.bak\n*.swp\n*~\n',
  'values.yaml': VALUES,
  'templates/_helpers.tpl': HELPERS,
  'templates/deployment.yaml': `${header('apps/v1', 'Deployment')}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels: {{- include "<CHART>.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "<CHART>.labels" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
${optional(6, 'annotations', 'podAnnotations')}
    spec:
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
${['readinessProbe', 'livenessProbe', 'resources', 'securityContext', 'volumeMounts'].map((field) => optional(10, field)).join('\n')}
      serviceAccountName: {{ include "<CHART>.serviceAccountName" . }}
${optional(6, 'securityContext', 'podSecurityContext')}
${['imagePullSecrets', 'volumes', 'nodeSelector', 'affinity', 'tolerations'].map((field) => optional(6, field)).join('\n')}
`,
  'templates/service.yaml': `${header('v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "<CHART>.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
`,
  'templates/serviceaccount.yaml': `{{- if .Values.serviceAccount.create }}
${header('v1', 'ServiceAccount', '{{ include "<CHART>.serviceAccountName" . }}')}
${optional(2, 'annotations', 'serviceAccount.annotations')}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`,
  'templates/ingress.yaml': `{{- if .Values.ingress.enabled }}
${header('networking.k8s.io/v1', 'Ingress')}
${optional(2, 'annotations', 'ingress.annotations')}
spec:
  {{- if .Values.ingress.className }}
  ingressClassName: {{ .Values.ingress.className }}
  {{- end }}
  rules:
    {{- range $rule := .Values.ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $rule.paths }}
          - path: {{ .path }}
            pathType: {{ .pathType | default "Prefix" }}
            backend:
              service:
                name: {{ include "<CHART>.fullname" $ }}
                port:
                  name: http
          {{- end }}
    {{- end }}
${optional(2, 'tls', 'ingress.tls')}
{{- end }}
`,
  'templates/httproute.yaml': `{{- if .Values.httpRoute.enabled }}
${header('gateway.networking.k8s.io/v1', 'HTTPRoute')}
${optional(2, 'annotations', 'httpRoute.annotations')}
spec:
${optional(2, 'parentRefs', 'httpRoute.parentRefs')}
${optional(2, 'hostnames', 'httpRoute.hostnames')}
  rules:
    {{- range .Values.httpRoute.rules }}
    - backendRefs:
        - name: {{ include "<CHART>.fullname" $ }}
          port: {{ $.Values.service.port }}
      {{- with . }}{{ toYaml . | nindent 6 }}{{ end }}
    {{- end }}
{{- end }}
`,
  'templates/hpa.yaml': `{{- $settings := .Values.autoscaling }}
{{- if $settings.enabled }}
${header('autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  minReplicas: {{ $settings.minReplicas }}
  maxReplicas: {{ $settings.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: ${FULLNAME}
  metrics:
    {{- range $resource, $percent := dict "cpu" $settings.targetCPUUtilizationPercentage "memory" $settings.targetMemoryUtilizationPercentage }}
    {{- if $percent }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $percent }}
    {{- end }}
    {{- end }}
{{- end }}
`,
  'templates/NOTES.txt': `To reach the application at http://localhost:8080, run:
  kubectl --namespace {{ .Release.Namespace }} port-forward service/${FULLNAME} 8080:{{ .Values.service.port }}
`,
  'templates/tests/test-connection.yaml': `# "helm test" runs this Pod, and passes if it exits with code 0.
apiVersion: v1
kind: Pod
metadata:
  name: ${FULLNAME}-test-connection
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox:1.37
      command: [wget, -qO-, 'http://${FULLNAME}:{{ .Values.service.port }}']
`,
};

export function scaffold(name: string): ChartFiles {
  const definition = `apiVersion: v2
${emitYaml({ name })}description: A Helm chart for Kubernetes
type: application
# The version of the chart itself. Raise it whenever you change the chart.
version: 0.1.0
# The version of the application, which is also the default image tag.
appVersion: "1.16.0"
`;
  const files = Object.entries({ 'Chart.yaml': definition, ...FILES });
  return new Map(files.map(([path, text]) => [path, text.replaceAll('<CHART>', name)]));
}
