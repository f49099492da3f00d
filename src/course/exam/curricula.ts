// The domains and weights of the CNCF's curricula (https://github.com/cncf/curriculum, CC BY 4.0).

export const EXAM_NAMES = ['ckad', 'cka'] as const;
export type ExamName = (typeof EXAM_NAMES)[number];

export interface Domain {
  /** As task files write it. */
  readonly id: `${ExamName}/${string}`;
  readonly title: string;
  /** In percent. */
  readonly weight: number;
}

export const DOMAINS: Readonly<Record<ExamName, readonly Domain[]>> = {
  ckad: [
    { id: 'ckad/design', title: 'Application design and build', weight: 20 },
    { id: 'ckad/deployment', title: 'Application deployment', weight: 20 },
    { id: 'ckad/observability', title: 'Application observability and maintenance', weight: 15 },
    { id: 'ckad/configuration', title: 'Application environment, configuration and security', weight: 25 },
    { id: 'ckad/networking', title: 'Services and networking', weight: 20 },
  ],
  cka: [
    { id: 'cka/storage', title: 'Storage', weight: 10 },
    { id: 'cka/workloads', title: 'Workloads and scheduling', weight: 15 },
    { id: 'cka/networking', title: 'Services and networking', weight: 20 },
    { id: 'cka/troubleshooting', title: 'Troubleshooting', weight: 30 },
    { id: 'cka/architecture', title: 'Cluster architecture, installation and configuration', weight: 25 },
  ],
};

export const EXAM_MINUTES = 120;
export const EXAM_TASKS = 16;
/** The pass mark of both real exams. */
export const PASS_PERCENT = 66;
