# Shell functions for the stories. Both clusters load them.
# pod NAME IMAGE CONTAINER_FIELDS [SPEC_FIELDS]: a Pod on worker-1 that is never restarted. The fields are JSON.
pod() { echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"'$1'","labels":{"app":"'$1'"}},"spec":{"nodeName":"worker-1","restartPolicy":"Never","terminationGracePeriodSeconds":2,"containers":[{"name":"main","image":"'$2'",'"$3"'}]'"${4:+,$4}"'}}' | kubectl apply -f -; }
# workload GROUP KIND NAME SPEC_FIELDS POD_FIELDS: its Pods are evicted 10 s after their node is tainted.
workload() { echo '{"apiVersion":"'$1'/v1","kind":"'$2'","metadata":{"name":"'$3'"},"spec":{'"$4"',"template":{"metadata":{"labels":{"app":"'$3'"}},"spec":{"terminationGracePeriodSeconds":2,"tolerations":[{"operator":"Exists","effect":"NoExecute","tolerationSeconds":10}],'"$5"'}}}}' | kubectl apply -f -; }
# nginx_set KIND NAME SPEC_FIELDS
nginx_set() { workload apps $1 $2 '"selector":{"matchLabels":{"app":"'$2'"}},'"$3" '"containers":[{"name":"main","image":"nginx:1.27","readinessProbe":{"httpGet":{"port":80},"initialDelaySeconds":3,"periodSeconds":2}}]'; }
pod_row() { kubectl get pod $1 --no-headers | awk '{print $1, $2, $3}'; }
pod_status() { kubectl get pod $1 -o jsonpath='{.status.phase} {.status.reason} {.status.message}{"\n"}{range .status.conditions[*]}{.type}={.status} {.reason} {.message}{"\n"}{end}{range .status.containerStatuses[*]}{.name} ready={.ready} started={.started} restarts={.restartCount} now={.state.*.reason} {.state.*.exitCode} {.state.*.message} last={.lastState.*.reason} {.lastState.*.exitCode}{"\n"}{end}'; }
pod_events() { kubectl get events --field-selector involvedObject.name=$1,reason!=Pulled,reason!=Created,reason!=Started --no-headers -o custom-columns=T:.type,R:.reason,M:.message; }
pod_counts() { kubectl get pods -l app=$1 --no-headers | awk '{print $2, $3}' | sort | uniq -c; }
node_rows() { kubectl get nodes --no-headers | awk '/worker/ {print $1, $2}'; }
node_status() { kubectl get node $1 -o jsonpath='{range .status.conditions[*]}{.type}={.status} {.reason} {.message}{"\n"}{end}{range .spec.taints[*]}{.key}:{.effect}{"\n"}{end}'; }
node_events() { kubectl get events --field-selector involvedObject.name=$1,reason!=Rebooted,reason!=CgroupV1,reason!=InvalidDiskCapacity,reason!=NodeAllocatableEnforced --no-headers -o custom-columns=R:.reason; }
conditions() { kubectl get $1 -o jsonpath='{range .status.conditions[*]}{.type}={.status} {.reason}{"\n"}{end}'; }
# Prints curl's exit code for a request to a Service.
request() { ssh worker-4 curl -s -m 5 -o /dev/null $(kubectl get service $1 -o jsonpath={.spec.clusterIP}); echo $?; }
# duo NAME A B [SPEC_FIELDS,]: a Pod on worker-1 whose containers a and b run `sleep A` and `sleep B`.
duo() { echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"'$1'"},"spec":{"nodeName":"worker-1","terminationGracePeriodSeconds":2,'"$4"'"containers":[{"name":"a","image":"busybox:1.36","command":["sleep","'$2'"]},{"name":"b","image":"busybox:1.36","command":["sleep","'$3'"]}]}}' | kubectl apply -f -; }
# Runs a line on worker-1, where `pid N` and `parent N` find the process `sleep N` and its parent.
on_worker() { ssh worker-1 'pid() { if [ $1 = init ]; then echo 1; else pgrep -xf "sleep $1"; fi; }; parent() { echo $(ps -o ppid= -p $(pid $1)); }; '"$1"; }
# Lists the namespaces that two such processes share.
shares() { on_worker 'echo shared: $(for n in net uts ipc pid mnt; do [ $(readlink /proc/$(pid '$1')/ns/$n) = $(readlink /proc/$(pid '$2')/ns/$n) ] && echo $n; done)'; }
restarts() { kubectl get pod $1 -o jsonpath='{.metadata.name} {.status.phase}{range .status.containerStatuses[*]} {.name}={.restartCount} {.lastState.terminated.reason} {.lastState.terminated.exitCode}{end}{"\n"}'; }
