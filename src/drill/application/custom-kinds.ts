// Decides which kinds may run Pods. A custom kind counts unless it is known to be only configuration.
const words = (text: string): string[] => text.trim().split(/\s+/);

/** Their subgroups are included. */
const HARMLESS_GROUPS = words(`
  cert-manager.io external-secrets.io bitnami.com secrets-store.csi.x-k8s.io secrets.hashicorp.com onepassword.com
  secrets.doppler.com secrets.infisical.com isindir.github.com spv.no viaduct.ai kubernetes-client.io
  networking.istio.io security.istio.io telemetry.istio.io extensions.istio.io config.istio.io linkerd.io smi-spec.io
  kuma.io consul.hashicorp.com traefik.io traefik.containo.us projectcontour.io getambassador.io k8s.nginx.org
  configuration.konghq.com apisix.apache.org gateway.envoyproxy.io gateway.nginx.org solo.io cilium.io projectcalico.org
  antrea.io metallb.io k8s.cni.cncf.io networking.x-k8s.io multicluster.x-k8s.io kueue.x-k8s.io k8s.io
  kyverno.io gatekeeper.sh policy.sigstore.dev velero.io k8up.io volsync.backube karpenter.sh k8s.aws
  cloud.google.com networking.gke.io monitoring.googleapis.com azure.com aws.upbound.io gcp.upbound.io azure.upbound.io
  source.toolkit.fluxcd.io notification.toolkit.fluxcd.io image.toolkit.fluxcd.io sloth.slok.dev pyrra.dev
  route.openshift.io image.openshift.io security.openshift.io console.openshift.io authorization.openshift.io
  project.openshift.io backstage.io skaffold kind.x-k8s.io k3d.io eksctl.io kpt.dev ctlptl.dev dapr.io`);

/** These share their group with kinds that do run Pods. */
const HARMLESS_KINDS = new Set(
  words(`
  ServiceMonitor PodMonitor PrometheusRule Probe ScrapeConfig AlertmanagerConfig PodLogs Instrumentation
  VMServiceScrape VMPodScrape VMRule VMProbe GrafanaDashboard GrafanaDatasource GrafanaDataSource GrafanaFolder
  GrafanaAlertRuleGroup GrafanaContactPoint DatadogMonitor DatadogMetric Flow ClusterFlow Output ClusterOutput
  ScaledObject HTTPScaledObject TriggerAuthentication ClusterTriggerAuthentication AppProject AnalysisTemplate
  ClusterAnalysisTemplate WorkflowTemplate ClusterWorkflowTemplate MetricTemplate AlertProvider OperatorGroup
  KafkaTopic KafkaUser KafkaConnector Queue Exchange Binding Vhost User Permission Policy Backup ScheduledBackup
  PodSecurityPolicy BuildConfig Pipeline Task TriggerBinding TriggerTemplate DomainMapping SopsSecretGenerator
  Config`),
);

export function mayRunPods(group: string, kind: string): boolean {
  if (HARMLESS_KINDS.has(kind) || /Secrets?$/.test(kind)) return false;
  if (group === 'postgresql.cnpg.io' && kind === 'Database') return false;
  // Third parties also use this domain: sparkoperator.k8s.io, flinkoperator.k8s.io.
  if (group.endsWith('operator.k8s.io')) return true;
  return !HARMLESS_GROUPS.some((harmless) => `.${group}`.endsWith(`.${harmless}`));
}
