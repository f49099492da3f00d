/** Its values set replicas and a budget, but no lifecycle. `replicas` is a decoy that no template reads. */
export const SHOP_CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'values.yaml':
    '# Defaults\nreplicas: 1\nscale: 1 # Pods\nimage: example.com/shop:1\npdb:\n  enabled: false\n  minAvailable: 2\n',
  'templates/web.yaml': `{{- /*
These lines are not in the output.
*/ -}}
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.scale }}
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      {{- with .Values.spreading }}
      topologySpreadConstraints: {{ toJson . }}
      {{- end }}
      containers:
      - name: shop
        image: {{ required "image is required" .Values.image }}
        ports: [{ containerPort: 80 }]
        readinessProbe: { tcpSocket: { port: 80 } }
`,
  'templates/pdb.yaml': `{{- if .Values.pdb.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: shop }
spec:
  selector: { matchLabels: { app: shop } }
  {{- omit .Values.pdb "enabled" | toYaml | nindent 2 }}
{{- end }}
`,
};
