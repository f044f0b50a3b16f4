// Ways between the pages of the app for what is no link.

/** Goes to another page as a link does, so that it begins at its top. */
export function navigate(path: string): void {
  const link = document.createElement('a');
  link.href = path;
  document.body.append(link);
  link.click();
  link.remove();
}

const lengthAtStart = history.length;

/** Goes back to the page before. Somebody who began on this one gets the first page. */
export function goBack(): void {
  if (history.length > lengthAtStart) history.back();
  else navigate('/');
}
