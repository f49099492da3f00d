// @vitest-environment happy-dom
import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { Dialog } from './dialog.tsx';

const page = (isOpen: boolean) => (
  <>
    <button>Open</button>
    {isOpen && (
      <Dialog title="Question" className={undefined} close={() => undefined}>
        <button>Done</button>
      </Dialog>
    )}
  </>
);

test('a dialog that is removed while it is open returns the focus to its opener', () => {
  const { rerender } = render(page(false));
  screen.getByText('Open').focus();
  rerender(page(true));
  screen.getByText('Done').focus();
  rerender(page(false));
  expect(document.activeElement).toBe(screen.getByText('Open'));
});
