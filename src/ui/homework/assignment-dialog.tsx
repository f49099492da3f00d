export const AssignmentDialog = (): null => null;
