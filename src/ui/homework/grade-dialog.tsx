export const GradeDialog = (): null => null;
