/** Creates a Deployment without replicas whose Pods are so large that a few hundred of them fill a small heap. */
export const GROWING_DEPLOYMENT =
  'kubectl create deployment web --image=nginx --replicas=0; kubectl set env deployment/web PADDING="$(seq 8000)"';
