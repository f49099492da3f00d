export const HomeworkDialog = (): null => null;
