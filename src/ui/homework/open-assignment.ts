export const openAssignment: (page: import('../session/page.ts').Page, text: string) => Promise<void> = async () => {};
