// The charts of Kubarium's own repository. Lessons and recordings install them, so add a version rather than changing a published one.

export interface PublishedChart {
  readonly metadata: Readonly<Record<'apiVersion' | 'name' | 'version' | 'appVersion' | 'description', string>>;
  /** All files except Chart.yaml. */
  readonly files: Readonly<Record<string, string>>;
}

const helpers = (chart: string): string => `{{- define "${chart}.fullname" -}}
{{ .Release.Name }}-{{ .Chart.Name }}
{{- end }}

{{- define "${chart}.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}
`;

const metadata = (chart: string): string => `metadata:
  name: {{ include "${chart}.fullname" . }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}`;

const service = (chart: string, port: string): string => `apiVersion: v1
kind: Service
${metadata(chart)}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "${chart}.labels" . | nindent 4 }}
  ports:
    - name: ${port}
      port: {{ .Values.service.port }}
      targetPort: ${port}
`;

const commonValues = (image: string, port: number): string => `image:
  repository: ${image}
  # An empty tag means the chart's appVersion.
  tag: ""

service:
  type: ClusterIP
  port: ${port}
`;

const IMAGE = '"{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"';

const WEB = {
  'README.md':
    '# web\n\nRuns nginx behind a Service. Set `message` to change the page, and `replicaCount` to scale it.\n',
  'values.yaml': `replicaCount: 1

# The text of the home page.
message: Hello from Helm

${commonValues('nginx', 80)}`,
  'templates/_helpers.tpl': helpers('web'),
  'templates/service.yaml': service('web', 'http'),
  'templates/configmap.yaml': `apiVersion: v1
kind: ConfigMap
${metadata('web')}
data:
  index.html: {{ printf "%v\\n" .Values.message | quote }}
`,
  'templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
${metadata('web')}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "web.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "web.labels" . | nindent 8 }}
      annotations:
        # A new message changes the Pod template, which starts a rollout.
        checksum/message: {{ .Values.message | toString | sha256sum | quote }}
    spec:
      containers:
        - name: web
          image: ${IMAGE}
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 2
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          configMap:
            name: {{ include "web.fullname" . }}
`,
  'templates/tests/connection.yaml': `apiVersion: v1
kind: Pod
metadata:
  name: {{ include "web.fullname" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox:1.37
      command: [wget, -qO-, 'http://{{ include "web.fullname" . }}:{{ .Values.service.port }}']
`,
  'templates/NOTES.txt': `Service {{ include "web.fullname" . }} serves your page on port {{ .Values.service.port }}. To check it, run:
  helm test {{ .Release.Name }} --namespace {{ .Release.Namespace }} --logs
`,
};

const CACHE = {
  'README.md':
    '# cache\n\nRuns one Redis server without persistent storage. Try it as a dependency of your own chart.\n',
  'values.yaml': commonValues('redis', 6379),
  'templates/_helpers.tpl': helpers('cache'),
  'templates/service.yaml': service('cache', 'redis'),
  'templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
${metadata('cache')}
spec:
  selector:
    matchLabels:
      {{- include "cache.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "cache.labels" . | nindent 8 }}
    spec:
      containers:
        - name: redis
          image: ${IMAGE}
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
`,
};

const web = { apiVersion: 'v2', name: 'web', description: 'An nginx server that shows your message' };
const cache = { apiVersion: 'v2', name: 'cache', description: 'A Redis server without persistent storage' };

export const CHARTS: readonly PublishedChart[] = [
  { metadata: { ...cache, version: '1.0.0', appVersion: '7.4' }, files: CACHE },
  { metadata: { ...web, version: '1.1.0', appVersion: '1.28' }, files: WEB },
  { metadata: { ...web, version: '1.0.0', appVersion: '1.27' }, files: WEB },
];
